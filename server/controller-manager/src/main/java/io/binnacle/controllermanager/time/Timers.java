package io.binnacle.controllermanager.time;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.TimedWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The pending timers of one kind in a [ControlledTime]. One timer of the system, the alarm, stands
/// for all of them. Thread-safe; actions run without the lock.
final class Timers implements TimedWork {
  /// The difference of two due times must fit into a `long`.
  private static final long LONGEST_DELAY_NANOS = Duration.ofDays(50 * 365).toNanos();

  private final LongSupplier nanoTime;
  private final ServerTime system;
  private final WorkCount work;
  private final BooleanSupplier mustWait;
  private final TreeSet<Timer> pending = new TreeSet<>();
  private long added;
  private @Nullable Alarm alarm;

  private record Timer(long due, long number, long delay, Runnable action)
      implements Comparable<Timer> {
    @Override
    public int compareTo(Timer other) {
      int byTime = Long.signum(due - other.due);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private record Alarm(long due, Runnable cancel) {}

  /// @param system sets the alarm
  /// @param work counts the actions while they run
  /// @param mustWait asked when the alarm rings; if true, no timer runs until [#catchUp]
  Timers(LongSupplier nanoTime, ServerTime system, WorkCount work, BooleanSupplier mustWait) {
    this.nanoTime = nanoTime;
    this.system = system;
    this.work = work;
    this.mustWait = mustWait;
  }

  /// @return cancels the timer
  synchronized Runnable add(long nanos, Runnable action) {
    long delay = Math.min(nanos, LONGEST_DELAY_NANOS);
    Timer timer = new Timer(nanoTime.getAsLong() + delay, added++, delay, action);
    pending.add(timer);
    if (alarm == null || timer.due() - alarm.due() < 0) {
      resetAlarm();
    }
    return () -> cancel(timer);
  }

  private synchronized void cancel(Timer timer) {
    // An early alarm does no harm, but the last one would keep a stopped server in memory.
    if (pending.remove(timer) && pending.isEmpty()) {
      resetAlarm();
    }
  }

  private synchronized void resetAlarm() {
    if (alarm != null) {
      alarm.cancel().run();
      alarm = null;
    }
    if (!pending.isEmpty()) {
      long due = pending.first().due();
      Duration delay = Duration.ofNanos(due - nanoTime.getAsLong());
      alarm = new Alarm(due, system.schedule(delay, this::ring));
    }
  }

  private void ring() {
    if (!mustWait.getAsBoolean()) {
      catchUp();
    }
  }

  /// Runs the timers that are due, and sets the alarm for the others. To be called after the timers
  /// had to wait, and when the time has been advanced.
  void catchUp() {
    runDue();
    resetAlarm();
  }

  @Override
  public synchronized OptionalLong nextDue() {
    return pending.isEmpty() ? OptionalLong.empty() : OptionalLong.of(pending.first().due());
  }

  @Override
  public void runDue() {
    List<Timer> due = new ArrayList<>();
    synchronized (this) {
      long now = nanoTime.getAsLong();
      while (!pending.isEmpty() && pending.first().due() - now <= 0) {
        due.add(take(pending.first()));
      }
    }
    due.forEach(this::run);
  }

  /// Runs the timers that were set for at most this delay, even if they are not due.
  void runShort(Duration longest) {
    List<Timer> selected;
    synchronized (this) {
      selected = pending.stream().filter(timer -> timer.delay() <= longest.toNanos()).toList();
      selected.forEach(this::take);
    }
    selected.forEach(this::run);
  }

  /// Turns a timer into work, so that it counts as one or the other at every moment.
  private Timer take(Timer timer) {
    work.begin();
    cancel(timer);
    return timer;
  }

  private void run(Timer timer) {
    try {
      timer.action().run();
    } catch (RuntimeException | Error defect) {
      // As on a thread of its own, so that the other timers still run.
      Thread self = Thread.currentThread();
      self.getUncaughtExceptionHandler().uncaughtException(self, defect);
    } finally {
      work.end();
    }
  }
}
