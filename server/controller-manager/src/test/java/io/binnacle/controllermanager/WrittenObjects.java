package io.binnacle.controllermanager;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// Keeps what is written: new objects, and the bodies of patches.
final class WrittenObjects implements ControllerClient {
  final BlockingQueue<ObjectValue> writes = new LinkedBlockingQueue<>();

  /// How many calls of [#create] have begun.
  final AtomicInteger creations = new AtomicInteger();

  /// Synchronizes, so that a test can hold up the writer.
  @Override
  public ObjectValue create(GroupVersionResource resource, String namespace, ObjectValue object) {
    creations.incrementAndGet();
    synchronized (this) {
      writes.add(object);
    }
    return object;
  }

  @Override
  public ObjectValue patch(
      GroupVersionResource resource, ObjectKey key, String subresource, Patch patch) {
    ObjectValue change = (ObjectValue) patch.body();
    writes.add(change);
    return change;
  }

  @Override
  public ObjectValue update(GroupVersionResource resource, String subresource, ObjectValue object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectValue apply(GroupVersionResource resource, String subresource, ObjectValue object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void delete(GroupVersionResource resource, ObjectKey key, ObjectValue options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
    return Optional.empty();
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
    return List.of();
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException {
    return follow(resource, observer);
  }

  @Override
  public ObjectValue apply(
      GroupVersionResource resource, String subresource, ObjectValue object, String fieldManager) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public ObjectValue create(
      GroupVersionResource resource, ObjectKey key, String subresource, ObjectValue object) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public Optional<ObjectValue> fetch(
      GroupVersionResource resource, ObjectKey key, String subresource) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public List<ObjectValue> fetchAll(
      GroupVersionResource resource, String namespace, String labelSelector) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public ObjectValue fetchPath(List<String> segments, Map<String, String> parameters) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public void recordEvent(
      ObjectValue regarding, String fieldPath, EventType type, String reason, String message) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public void recordEvent(ActionEvent event) {
    throw new UnsupportedOperationException("not needed by the test");
  }
}
