package io.binnacle.controllers.scheduler;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// The changes of objects that the scheduler has not applied yet. Thread-safe; no method blocks.
final class PendingChanges {
  /// The number of changes that may wait until the next pod is scheduled.
  private static final int MAX_WAITING = 1000;

  private final ConcurrentLinkedQueue<ObjectChange> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong dependencyChanges = new AtomicLong();

  /// @return false if there are so many that they should be applied soon
  boolean add(ObjectChange change) {
    waiting.add(change);
    if (!ClusterUpdates.isPodOrNode(change)) {
      dependencyChanges.incrementAndGet();
    }
    return count.incrementAndGet() <= MAX_WAITING;
  }

  /// Removes all changes in their order.
  void drainTo(Consumer<ObjectChange> consumer) {
    count.set(0);
    ObjectChange change = waiting.poll();
    while (change != null) {
      consumer.accept(change);
      change = waiting.poll();
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /// The number of changes so far of objects for which the binding of a pod may wait: all except
  /// pods and nodes.
  long dependencyChanges() {
    return dependencyChanges.get();
  }
}
