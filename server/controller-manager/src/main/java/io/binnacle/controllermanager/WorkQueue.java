package io.binnacle.controllermanager;

import io.binnacle.controllermanager.WorkQueueMetrics.QueueState;
import io.binnacle.controllermanager.WorkQueueMetrics.Recorder;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.memory.HeapPlan;
import io.binnacle.spi.TimedWork;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.threads.WorkPriority;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/// The queue of keys that a controller must reconcile, like client-go's rate-limited work queue. It
/// has each key at most once, and no two workers get the same key at a time. No thread waits for
/// keys: the queue signals when one is ready. [ReadyKeys] defines their order. Thread-safe.
final class WorkQueue implements ReconcileQueue, TimedWork {
  private static final Duration FIRST_RETRY = Duration.ofMillis(5);

  /// Much less than upstream's 1000 s: what a controller waits for, such as a raised quota, often
  /// causes no change that it watches.
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

  private static final int BYTES_PER_KEY = 64;

  private final ReentrantLock lock = new ReentrantLock();
  private final ServerTime time;
  private final Recorder metrics;

  private final ReadyKeys ready;

  /// The keys that workers have, with the time at which they took them.
  private final Map<ObjectKey, Long> running = new HashMap<>();

  /// The keys that were added while a worker had them.
  private final Set<ObjectKey> addedWhileRunning = new HashSet<>();

  private final DelayedKeys delayed;
  private final Map<ObjectKey, Integer> failures = new HashMap<>();
  private Duration firstRetry = FIRST_RETRY;
  private long takenKeys;
  private volatile boolean closed;
  private boolean isStandingBy;
  private long standbyBytes;

  private Runnable signal = () -> {};

  /// A queue without urgent keys.
  WorkQueue(Recorder metrics, ServerTime time) {
    this(metrics, time, _ -> false);
  }

  /// @param time by which keys become due
  /// @param isUrgent selects the keys that go before all others; must not throw
  WorkQueue(Recorder metrics, ServerTime time, Predicate<ObjectKey> isUrgent) {
    this.ready = new ReadyKeys(isUrgent);
    this.metrics = metrics;
    this.time = time;
    this.delayed = new DelayedKeys(time, this);
  }

  /// Sets what is called when a key is ready, also for the keys that are ready now. Each call must
  /// lead to a call of [#poll], but one poll may serve several calls.
  ///
  /// @param signal is called with the lock of the queue, so it must not block
  void onReady(Runnable signal) {
    lock.lock();
    try {
      this.signal = signal;
      signalIfReady();
    } finally {
      lock.unlock();
    }
  }

  /// Sets how many keys are reconciled at the same time, which limits those from the backlog.
  void setWorkers(int workers) {
    lock.lock();
    try {
      ready.setWorkers(workers);
    } finally {
      lock.unlock();
    }
  }

  /// While another server handles the changes, their keys go to the front of the backlog: the
  /// newest are the most likely to be left undone when that server fails.
  void setStandingBy(boolean standingBy) {
    lock.lock();
    try {
      if (isStandingBy && !standingBy) {
        ready.restartWaits(time.nanoTime());
      }
      isStandingBy = standingBy;
    } finally {
      lock.unlock();
    }
  }

  /// Sets the delay after a key's first failure. It is limited, so that a plugin's value can cause
  /// neither a busy loop nor an overflow.
  void setFirstRetry(Duration delay) {
    lock.lock();
    try {
      firstRetry =
          Collections.min(List.of(Collections.max(List.of(delay, FIRST_RETRY)), LONGEST_RETRY));
    } finally {
      lock.unlock();
    }
  }

  private void signalIfReady() {
    if (ready.hasNext()) {
      signal.run();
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

  /// Adds the keys for a batch of changes, with one signal.
  void addAll(List<ObjectKey> keys) {
    addBatch(keys, this::addChanged);
  }

  /// Adds the keys for objects that existed when the controller started. They wait behind the keys
  /// of changes, until they change themselves.
  void addToBacklog(List<ObjectKey> keys) {
    addBatch(keys, this::addExisting);
  }

  private void addBatch(List<ObjectKey> keys, ObjLongConsumer<ObjectKey> adder) {
    lock.lock();
    try {
      long now = time.nanoTime();
      for (ObjectKey key : keys) {
        adder.accept(key, now);
      }
      signalIfReady();
    } finally {
      lock.unlock();
    }
  }

  private void addLocked(ObjectKey key) {
    addChanged(key, time.nanoTime());
    signalIfReady();
  }

  private void addChanged(ObjectKey key, long now) {
    delayed.remove(key);
    if (isStandingBy && !closed) {
      addOnStandby(key, now);
    } else if (!closed
        && (running.containsKey(key) ? addedWhileRunning.add(key) : ready.add(key, now))) {
      metrics.countAddition();
    }
  }

  /// Nothing takes these keys, and a client chooses some of them, such as the name of an owner. So
  /// a full queue closes itself, and its controller must be replaced.
  private void addOnStandby(ObjectKey key, long now) {
    if (ready.addToFrontOfBacklog(key, now)) {
      standbyBytes += BYTES_PER_KEY + key.namespace().length() + key.name().length();
      if (standbyBytes > HeapPlan.STANDBY_KEYS.bytes()) {
        close();
      }
    }
  }

  private void addExisting(ObjectKey key, long now) {
    if (running.containsKey(key)) {
      addChanged(key, now);
    } else if (!closed && ready.addToBacklog(key, now)) {
      metrics.countAddition();
    }
  }

  @Override
  public void addAfter(ObjectKey key, Duration delay) {
    addDelayed(key, delay, /* periodic= */ false);
  }

  /// Like [#addAfter], for a heartbeat or a poll: see [ServerTime#schedulePeriodic].
  void addPeriodic(ObjectKey key, Duration delay) {
    addDelayed(key, delay, /* periodic= */ true);
  }

  private void addDelayed(ObjectKey key, Duration delay, boolean periodic) {
    lock.lock();
    try {
      if (!delay.isPositive()) {
        addLocked(key);
      } else if (!closed && !ready.isWaitingAhead(key)) {
        long now = time.nanoTime();
        delayed.add(key, now, delay, periodic);
        delayed.update(now, this::addLocked);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Takes the next key that is ready, and signals again if another one is. The caller must pass
  /// the key to [#finish] or [#retry] afterwards.
  Optional<ObjectKey> poll() {
    lock.lock();
    try {
      long now = time.nanoTime();
      // Under load, the thread of a timer may get its turn long after the workers.
      delayed.update(now, this::addLocked);
      Optional<Map.Entry<ObjectKey, Long>> next = ready.take();
      if (next.isEmpty()) {
        return Optional.empty();
      }
      ObjectKey key = next.get().getKey();
      running.put(key, now);
      takenKeys++;
      metrics.recordWait(Duration.ofNanos(now - next.get().getValue()));
      // A key of the backlog keeps its delay while it waits, which may be for longer.
      if (delayed.remove(key)) {
        delayed.update(now, this::addLocked);
      }
      signalIfReady();
      return Optional.of(key);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public OptionalLong nextDue() {
    lock.lock();
    try {
      return delayed.nextDeadline();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void runDue() {
    lock.lock();
    try {
      delayed.update(time.nanoTime(), this::addLocked);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean isUnderWay() {
    lock.lock();
    try {
      return delayed.hasBriefDelay();
    } finally {
      lock.unlock();
    }
  }

  /// Returns the priority of a key that a worker has.
  WorkPriority priorityOf(ObjectKey key) {
    lock.lock();
    try {
      return ready.priorityOf(key);
    } finally {
      lock.unlock();
    }
  }

  /// Returns how many keys workers have taken so far; empty while a key is due or a worker has one.
  OptionalLong takenKeysIfIdle() {
    lock.lock();
    try {
      return ready.size() == 0 && running.isEmpty() && !delayed.hasBriefDelay()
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

  private Duration retryDelay(int failures) {
    Duration delay = firstRetry.multipliedBy(1L << Math.min(failures - 1, 20));
    return delay.compareTo(LONGEST_RETRY) < 0 ? delay : LONGEST_RETRY;
  }

  private void release(ObjectKey key) {
    long now = time.nanoTime();
    Long started = running.remove(key);
    if (started != null) {
      metrics.recordWork(Duration.ofNanos(now - started));
    }
    ready.release(key);
    if (addedWhileRunning.remove(key) && !closed) {
      ready.add(key, now);
    }
    signalIfReady();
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
      return new QueueState(ready.size(), sum, longest, failures.size());
    } finally {
      lock.unlock();
    }
  }

  boolean isClosed() {
    return closed;
  }

  /// Drops the keys that no worker has, and all that are added later.
  void close() {
    lock.lock();
    try {
      closed = true;
      ready.clear();
      delayed.clear();
    } finally {
      lock.unlock();
    }
  }
}
