package io.binnacle.controllermanager;

import io.binnacle.controllermanager.WorkQueueMetrics.QueueState;
import io.binnacle.controllermanager.WorkQueueMetrics.Recorder;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.TimedWork;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The queue of keys that a controller must reconcile, like client-go's rate-limited work queue. It
/// has each key at most once, and no two workers get the same key at a time. Thread-safe.
final class WorkQueue implements ReconcileQueue, TimedWork {
  private static final Duration FIRST_RETRY = Duration.ofMillis(5);

  /// Much less than upstream's 1000 s: what a controller waits for, such as a raised quota, often
  /// causes no change that it watches.
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

  /// Some controllers ask for delays of thousands of years, more nanoseconds than a `long` can
  /// hold. A key that is reconciled too early is simply delayed again.
  private static final Duration LONGEST_DELAY = Duration.ofDays(365);

  /// Keys with shorter delays, such as after a first failure, count as work that is under way.
  private static final Duration BRIEF_DELAY = Duration.ofSeconds(1);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed;
  private final ServerTime time;
  private final List<Runnable> registrations;
  private final Recorder metrics;

  /// The keys that wait for a worker, with the time at which they were added.
  private final LinkedHashMap<ObjectKey, Long> waiting = new LinkedHashMap<>();

  /// Those of the waiting keys that go first.
  private final LinkedHashSet<ObjectKey> urgent = new LinkedHashSet<>();

  private final Predicate<ObjectKey> isUrgent;

  /// The keys that workers have, with the time at which they took them.
  private final Map<ObjectKey, Long> running = new HashMap<>();

  /// The keys that were added while a worker had them.
  private final Set<ObjectKey> addedWhileRunning = new HashSet<>();

  /// The keys that are due later, in the order of their times.
  private final TreeSet<Delayed> delayed = new TreeSet<>();

  /// The entry of each key in `delayed`.
  private final Map<ObjectKey, Delayed> delayedByKey = new HashMap<>();

  private final Map<ObjectKey, Integer> failures = new HashMap<>();
  private long takenKeys;
  private boolean closed;

  /// The worker that waits until the first delayed key is due, so that the others sleep meanwhile;
  /// null when there is none.
  private @Nullable Thread timekeeper;

  /// @param brief whether the delay was shorter than [#BRIEF_DELAY]
  /// @param periodic whether the key was only added by [#addPeriodic]
  private record Delayed(ObjectKey key, long due, boolean brief, boolean periodic)
      implements Comparable<Delayed> {
    /// Combines two entries of a key: the earlier time applies, and a deadline stays one.
    Delayed merge(Delayed other) {
      Delayed first = compareTo(other) <= 0 ? this : other;
      return new Delayed(key, first.due, first.brief, periodic && other.periodic);
    }

    @Override
    public int compareTo(Delayed other) {
      int byTime = Long.signum(due - other.due);
      return byTime != 0 ? byTime : key.compareTo(other.key);
    }
  }

  /// A queue without urgent keys.
  WorkQueue(Recorder metrics, ServerTime time) {
    this(metrics, time, _ -> false);
  }

  /// @param time by which keys become due
  /// @param isUrgent selects the keys that go before all others; must not throw
  WorkQueue(Recorder metrics, ServerTime time, Predicate<ObjectKey> isUrgent) {
    this.isUrgent = isUrgent;
    this.metrics = metrics;
    this.time = time;
    this.changed = time.idleCondition(lock);
    this.registrations = List.of(time.register(this), time.registerPeriodic(new PeriodicWork()));
  }

  private final class PeriodicWork implements TimedWork {
    @Override
    public OptionalLong nextDue() {
      return firstDue(/* periodic= */ true);
    }

    @Override
    public void runDue() {
      WorkQueue.this.runDue();
    }
  }

  @Override
  public void add(ObjectKey key) {
    lock.lock();
    try {
      addLocked(key);
    } finally {
      lock.unlock();
    }
  }

  private void addLocked(ObjectKey key) {
    removeDelayed(key);
    if (closed || waiting.containsKey(key)) {
      return;
    }
    if (running.containsKey(key)) {
      if (addedWhileRunning.add(key)) {
        metrics.countAddition();
      }
      return;
    }
    metrics.countAddition();
    addWaiting(key);
  }

  private void addWaiting(ObjectKey key) {
    waiting.put(key, time.nanoTime());
    if (isUrgent.test(key)) {
      urgent.add(key);
    }
    changed.signal();
  }

  private void removeDelayed(ObjectKey key) {
    Delayed existing = delayedByKey.remove(key);
    if (existing != null) {
      delayed.remove(existing);
    }
  }

  @Override
  public void addAfter(ObjectKey key, Duration delay) {
    addDelayed(key, delay, /* periodic= */ false);
  }

  /// Like [#addAfter], for a heartbeat or a poll: see [ServerTime#registerPeriodic].
  void addPeriodic(ObjectKey key, Duration delay) {
    addDelayed(key, delay, /* periodic= */ true);
  }

  private void addDelayed(ObjectKey key, Duration delay, boolean periodic) {
    lock.lock();
    try {
      if (!delay.isPositive()) {
        addLocked(key);
        return;
      }
      if (closed || waiting.containsKey(key)) {
        return;
      }
      Duration limited = delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY;
      Delayed added =
          new Delayed(
              key,
              time.nanoTime() + limited.toNanos(),
              limited.compareTo(BRIEF_DELAY) < 0,
              periodic);
      Delayed existing = delayedByKey.get(key);
      Delayed next = existing == null ? added : existing.merge(added);
      if (!next.equals(existing)) {
        removeDelayed(key);
        delayedByKey.put(key, next);
        delayed.add(next);
        if (delayed.first().equals(next)) {
          // The thread that wakes up waits for this key. The present timekeeper would wake up too
          // late.
          timekeeper = null;
          changed.signal();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// Waits for a key. The caller must pass it to [#finish] or [#retry] afterwards.
  ///
  /// @throws InterruptedException also when the queue is closed
  ObjectKey take() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (true) {
        if (closed) {
          throw new InterruptedException("the queue is closed");
        }
        long now = time.nanoTime();
        addDue(now);
        if (!waiting.isEmpty()) {
          ObjectKey first = urgent.isEmpty() ? waiting.firstEntry().getKey() : urgent.removeFirst();
          long added = Objects.requireNonNull(waiting.remove(first));
          running.put(first, now);
          takenKeys++;
          metrics.recordWait(Duration.ofNanos(now - added));
          if (!waiting.isEmpty() || (timekeeper == null && !delayed.isEmpty())) {
            changed.signal();
          }
          return first;
        }
        if (delayed.isEmpty() || timekeeper != null) {
          changed.await();
        } else {
          Thread self = Thread.currentThread();
          timekeeper = self;
          try {
            var _ = changed.awaitNanos(delayed.first().due() - now);
          } finally {
            if (self.equals(timekeeper)) {
              timekeeper = null;
            }
          }
        }
      }
    } catch (InterruptedException e) {
      // Another worker must wait for delayed keys now.
      changed.signal();
      throw e;
    } finally {
      lock.unlock();
    }
  }

  private void addDue(long now) {
    while (!delayed.isEmpty() && delayed.first().due() - now <= 0) {
      addLocked(delayed.first().key());
    }
  }

  @Override
  public OptionalLong nextDue() {
    return firstDue(/* periodic= */ false);
  }

  private OptionalLong firstDue(boolean periodic) {
    lock.lock();
    try {
      for (Delayed entry : delayed) {
        if (entry.periodic() == periodic) {
          return OptionalLong.of(entry.due());
        }
      }
      return OptionalLong.empty();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void runDue() {
    lock.lock();
    try {
      addDue(time.nanoTime());
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean isUnderWay() {
    lock.lock();
    try {
      long end = time.nanoTime() + BRIEF_DELAY.toNanos();
      return delayed.stream().takeWhile(entry -> entry.due() - end < 0).anyMatch(Delayed::brief);
    } finally {
      lock.unlock();
    }
  }

  /// Returns how many keys workers have taken so far; empty while a key is due or a worker has one.
  OptionalLong takenKeysIfIdle() {
    lock.lock();
    try {
      return waiting.isEmpty() && running.isEmpty() && !isUnderWay()
          ? OptionalLong.of(takenKeys)
          : OptionalLong.empty();
    } finally {
      lock.unlock();
    }
  }

  /// Gives back a key that has been reconciled.
  void finish(ObjectKey key) {
    lock.lock();
    try {
      failures.remove(key);
      release(key);
    } finally {
      lock.unlock();
    }
  }

  /// Gives back a key that could not be reconciled. It is due again after a delay that doubles with
  /// each failure.
  ///
  /// @return how often it has failed in a row
  int retry(ObjectKey key) {
    lock.lock();
    try {
      int count = failures.merge(key, 1, Integer::sum);
      metrics.countRetry();
      release(key);
      addAfter(key, retryDelay(count));
      return count;
    } finally {
      lock.unlock();
    }
  }

  private static Duration retryDelay(int failures) {
    Duration delay = FIRST_RETRY.multipliedBy(1L << Math.min(failures - 1, 20));
    return delay.compareTo(LONGEST_RETRY) < 0 ? delay : LONGEST_RETRY;
  }

  private void release(ObjectKey key) {
    Long started = running.remove(key);
    if (started != null) {
      metrics.recordWork(Duration.ofNanos(time.nanoTime() - started));
    }
    if (addedWhileRunning.remove(key) && !closed) {
      addWaiting(key);
    }
  }

  /// Returns the state of the queue for the metrics.
  QueueState state() {
    lock.lock();
    try {
      long now = time.nanoTime();
      double sum = 0;
      double longest = 0;
      for (long started : running.values()) {
        double seconds = (now - started) / 1e9;
        sum += seconds;
        longest = Math.max(longest, seconds);
      }
      return new QueueState(waiting.size(), sum, longest, failures.size());
    } finally {
      lock.unlock();
    }
  }

  /// Ends all calls of [#take].
  void close() {
    registrations.forEach(Runnable::run);
    lock.lock();
    try {
      closed = true;
      waiting.clear();
      urgent.clear();
      delayed.clear();
      delayedByKey.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
