package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// An informer of fixed objects.
public record FakeInformer(List<ObjectValue> objects) implements Informer {
  @Override
  public boolean hasSynced() {
    return true;
  }

  @Override
  public Optional<ObjectValue> get(ObjectKey key) {
    return objects.stream().filter(object -> ObjectMeta.key(object).equals(key)).findFirst();
  }

  @Override
  public List<ObjectValue> list(String namespace) {
    return objects.stream()
        .filter(object -> namespace.isEmpty() || ObjectMeta.namespace(object).equals(namespace))
        .toList();
  }

  @Override
  public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
    return value ->
        objects.stream().filter(object -> values.apply(object).contains(value)).toList();
  }
}
