package io.binnacle.examples.copier;

import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// The objects that a test has put there.
final class FakeInformer implements Informer {
  private final Map<ObjectKey, ObjectValue> objects = new TreeMap<>();

  void put(ObjectValue object) {
    String namespace = object.text("metadata", "namespace").orElse("");
    objects.put(new ObjectKey(namespace, object.text("metadata", "name").orElseThrow()), object);
  }

  @Override
  public boolean hasSynced() {
    return true;
  }

  @Override
  public Optional<ObjectValue> get(ObjectKey key) {
    return Optional.ofNullable(objects.get(key));
  }

  @Override
  public List<ObjectValue> list(String namespace) {
    return objects.entrySet().stream()
        .filter(entry -> namespace.isEmpty() || entry.getKey().namespace().equals(namespace))
        .map(Map.Entry::getValue)
        .toList();
  }

  @Override
  public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
    throw new UnsupportedOperationException();
  }
}
