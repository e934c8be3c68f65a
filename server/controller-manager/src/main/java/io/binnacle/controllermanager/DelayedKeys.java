package io.binnacle.controllermanager;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.TimedWork;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The keys of a [WorkQueue] that are due later, and the timers for them: one for deadlines, and
/// one for periodic keys, which a test's clock may postpone. Guarded by the lock of the queue.
final class DelayedKeys {
  /// Some controllers ask for delays of thousands of years, more nanoseconds than a `long` can
  /// hold. A key that is reconciled too early is simply delayed again.
  private static final Duration LONGEST_DELAY = Duration.ofDays(365);

  /// Keys with shorter delays, such as after a first failure, count as work that is under way.
  private static final Duration BRIEF_DELAY = Duration.ofSeconds(1);

  private final ServerTime time;
  private final TimedWork queue;
  private final Map<ObjectKey, Delayed> byKey = new HashMap<>();
  private final Timeline deadlines;
  private final Timeline rounds;
  private int briefKeys;

  /// Ends the registration of the queue. A test's clock asks all registered work again and again,
  /// so the queue is registered only while it has deadlines or brief delays.
  private @Nullable Runnable registration;

  /// @param brief whether the delay was shorter than [#BRIEF_DELAY]
  /// @param periodic whether the key was only added as periodic
  private record Delayed(ObjectKey key, long due, boolean brief, boolean periodic)
      implements Comparable<Delayed> {
    /// Combines two entries of a key: the earlier time applies, a brief delay stays work that is
    /// under way, and a deadline stays one.
    Delayed merge(Delayed other) {
      Delayed first = compareTo(other) <= 0 ? this : other;
      return new Delayed(key, first.due, brief || other.brief, periodic && other.periodic);
    }

    @Override
    public int compareTo(Delayed other) {
      int byTime = Long.signum(due - other.due);
      return byTime != 0 ? byTime : key.compareTo(other.key);
    }
  }

  /// Keys in the order of their times, with a timer for the first one.
  private final class Timeline {
    private final TreeSet<Delayed> entries = new TreeSet<>();
    private final BiFunction<Duration, Runnable, Runnable> schedule;
    private @Nullable Runnable cancelTimer;
    private long timerDue;

    Timeline(BiFunction<Duration, Runnable, Runnable> schedule) {
      this.schedule = schedule;
    }

    void releaseDue(long now, Consumer<ObjectKey> receiver) {
      while (!entries.isEmpty() && entries.first().due() - now <= 0) {
        ObjectKey key = entries.first().key();
        remove(key);
        receiver.accept(key);
      }
    }

    /// Replaces also a timer that is too early, which would wake a server that stands by.
    void updateTimer(long now) {
      if (cancelTimer != null
          && (entries.isEmpty() || timerDue - now <= 0 || entries.first().due() != timerDue)) {
        cancelTimer.run();
        cancelTimer = null;
      }
      if (cancelTimer == null && !entries.isEmpty()) {
        timerDue = entries.first().due();
        cancelTimer = schedule.apply(Duration.ofNanos(timerDue - now), queue::runDue);
      }
    }
  }

  /// @param queue calls [#update] in its `runDue`
  DelayedKeys(ServerTime time, TimedWork queue) {
    this.time = time;
    this.queue = queue;
    this.deadlines = new Timeline(time::schedule);
    this.rounds = new Timeline(time::schedulePeriodic);
  }

  /// Adds a key. No timer is set for it until [#update].
  void add(ObjectKey key, long now, Duration delay, boolean periodic) {
    Duration limited = delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY;
    Delayed added =
        new Delayed(key, now + limited.toNanos(), limited.compareTo(BRIEF_DELAY) < 0, periodic);
    Delayed existing = byKey.get(key);
    Delayed next = existing == null ? added : existing.merge(added);
    if (!next.equals(existing)) {
      remove(key);
      byKey.put(key, next);
      timelineOf(next).entries.add(next);
      briefKeys += next.brief() ? 1 : 0;
    }
  }

  /// @return whether the key was delayed
  boolean remove(ObjectKey key) {
    Delayed removed = byKey.remove(key);
    if (removed != null) {
      timelineOf(removed).entries.remove(removed);
      briefKeys -= removed.brief() ? 1 : 0;
    }
    return removed != null;
  }

  private Timeline timelineOf(Delayed entry) {
    return entry.periodic() ? rounds : deadlines;
  }

  /// Removes the keys that are due and passes them on, and sets the timers for the others.
  void update(long now, Consumer<ObjectKey> receiver) {
    deadlines.releaseDue(now, receiver);
    rounds.releaseDue(now, receiver);
    // Only now that the receiver has the keys, so that they count as work at every moment.
    updateTimers(now);
  }

  private void updateTimers(long now) {
    deadlines.updateTimer(now);
    rounds.updateTimer(now);
    boolean mustBeRegistered = hasBriefDelay() || !deadlines.entries.isEmpty();
    if (mustBeRegistered && registration == null) {
      registration = time.register(queue);
    } else if (!mustBeRegistered && registration != null) {
      registration.run();
      registration = null;
    }
  }

  OptionalLong nextDeadline() {
    return deadlines.entries.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(deadlines.entries.first().due());
  }

  boolean hasBriefDelay() {
    return briefKeys > 0;
  }

  /// Removes all keys, and cancels the timers.
  void clear() {
    byKey.clear();
    deadlines.entries.clear();
    rounds.entries.clear();
    briefKeys = 0;
    updateTimers(time.nanoTime());
  }
}
