package io.binnacle.controllermanager.time;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Counts how much work has begun and how much has ended: none is left when the counts are equal.
/// Thread-safe.
///
/// A thread that hands work to another begins the work of the receiver before it ends its own. Both
/// counts only grow. So if `ended`, read first, equals `begun`, read last, no work was left at any
/// moment in between.
final class WorkCount {
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong ended = new AtomicLong();

  /// The threads that have got work and have not waited for more since.
  private final Set<Thread> busy = ConcurrentHashMap.newKeySet();

  /// The thread that waits for the end of all work, if there is one.
  private volatile @Nullable Thread observer;

  void begin() {
    begun.incrementAndGet();
  }

  void end() {
    ended.incrementAndGet();
    Thread waiting = observer;
    if (waiting != null && ended.get() == begun.get()) {
      LockSupport.unpark(waiting);
    }
  }

  boolean isBusy(Thread thread) {
    return busy.contains(thread);
  }

  void setBusy(Thread thread) {
    if (busy.add(thread)) {
      begin();
    }
  }

  void setIdle(Thread thread) {
    if (busy.remove(thread)) {
      end();
    }
  }

  /// Whether no work is left and another condition holds, both at the same moment.
  boolean isIdle(BooleanSupplier condition) {
    long before = ended.get();
    if (before != begun.get()) {
      removeEndedThreads();
      return false;
    }
    return condition.getAsBoolean() && begun.get() == before;
  }

  /// A thread that has ended cannot mark itself as idle.
  void removeEndedThreads() {
    busy.stream().filter(thread -> !thread.isAlive()).forEach(this::setIdle);
  }

  /// How much work has ended so far.
  long ended() {
    return ended.get();
  }

  /// Waits until some work has ended and none is left, at most for this time. May return early.
  ///
  /// @param seen what [#ended] returned before
  void awaitEnd(long seen, long nanos) {
    observer = Thread.currentThread();
    try {
      long now = ended.get();
      if (now == seen || now != begun.get()) {
        LockSupport.parkNanos(this, nanos);
      }
    } finally {
      observer = null;
    }
  }

  /// Describes the remaining work, for debugging.
  @Override
  public String toString() {
    return (begun.get() - ended.get())
        + " tasks, including "
        + busy.stream().map(Thread::getName).sorted().toList();
  }
}
