package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.Optional;

/// A controller's queue, which its parts can get before the server has provided it. Keys that are
/// added until then are dropped, since the triggers report all existing objects later. Thread-safe.
public final class DeferredQueue implements ReconcileQueue {
  private volatile Optional<ReconcileQueue> target = Optional.empty();

  void connect(ReconcileQueue queue) {
    target = Optional.of(queue);
  }

  public boolean isConnected() {
    return target.isPresent();
  }

  @Override
  public void add(ObjectKey key) {
    target.ifPresent(queue -> queue.add(key));
  }

  @Override
  public void addAfter(ObjectKey key, Duration delay) {
    target.ifPresent(queue -> queue.addAfter(key, delay));
  }
}
