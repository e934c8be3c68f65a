package io.binnacle.controllers.scheduler;

import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.client.TypedInformer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// An informer of fixed objects.
public record FakeInformer(List<ObjectValue> objects) implements Informer {
  public static <T extends ResourceObject<T>> TypedInformer<T> of(
      ResourceType<T> type, List<ObjectValue> objects) {
    return new TypedInformer<>(type, new FakeInformer(objects));
  }

  @Override
  public boolean hasSynced() {
    return true;
  }

  @Override
  public Optional<ObjectValue> get(ObjectKey key) {
    return objects.stream().filter(object -> AnyObject.of(object).key().equals(key)).findFirst();
  }

  @Override
  public List<ObjectValue> list(String namespace) {
    return objects.stream()
        .filter(object -> namespace.isEmpty() || AnyObject.of(object).namespace().equals(namespace))
        .toList();
  }

  @Override
  public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
    return value ->
        objects.stream().filter(object -> values.apply(object).contains(value)).toList();
  }
}
