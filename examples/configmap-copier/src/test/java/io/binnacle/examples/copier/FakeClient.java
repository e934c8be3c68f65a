package io.binnacle.examples.copier;

import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Records what a controller writes, and stores nothing.
record FakeClient(List<Write> writes) implements ControllerClient {
  sealed interface Write {}

  record Create(String namespace, ObjectValue object) implements Write {}

  record Update(ObjectValue object) implements Write {}

  record Delete(ObjectKey key) implements Write {}

  record Event(String message) implements Write {}

  @Override
  public ObjectValue create(GroupVersionResource resource, String namespace, ObjectValue object) {
    writes.add(new Create(namespace, object));
    return object;
  }

  @Override
  public ObjectValue update(GroupVersionResource resource, String subresource, ObjectValue object) {
    writes.add(new Update(object));
    return object;
  }

  @Override
  public void delete(GroupVersionResource resource, ObjectKey key, ObjectValue options) {
    writes.add(new Delete(key));
  }

  @Override
  public void recordEvent(ObjectValue regarding, EventType type, String reason, String message) {
    writes.add(new Event(message));
  }

  @Override
  public ObjectValue apply(GroupVersionResource resource, String subresource, ObjectValue object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) {
    throw new UnsupportedOperationException();
  }
}
