package io.binnacle.controllermanager.time;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.TimedWork;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A time that passes like the system's, and that a test can advance. It tracks which work the
/// server is doing. While it is advanced, everything that falls due is done at its own moment, and
/// in the right order. Thread-safe.
///
/// A [HeartbeatPause] looks to the server like one long step of an advance: each heartbeat and poll
/// runs late, and once for all the times that it has missed.
public final class ControlledTime implements ServerTime {
  /// How long [#advance] waits for the end of the current work before it continues anyway. Some
  /// work may never end, such as a request whose webhook does not answer.
  private static final Duration MAX_WAIT_FOR_WORK = Duration.ofSeconds(10);

  /// A `long` cannot hold many more nanoseconds.
  private static final Duration MAX_ADVANCE = Duration.ofDays(200 * 365);

  /// How often to check whether the caches have caught up. Nothing signals that when a store
  /// reports a change that nobody watches.
  private static final long STORE_CHECK_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /// How often to check for other work, whose end is signalled unless its thread has died.
  private static final long WORK_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /// How often a client that waits after a standby checks whether it still has to.
  private static final long CATCH_UP_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /// Polls at longer intervals do not run early.
  private static final Duration SHORT_POLL = Duration.ofSeconds(30);

  /// For this long after its start, an advance stops for all periodic work. That is long enough for
  /// a heartbeat that the test has just stopped to be missed.
  private static final Duration EXACT_PERIOD = Duration.ofMinutes(2);

  /// After [#EXACT_PERIOD], periodic work may be late by the time advanced since, divided by this.
  /// The number of stops for it then grows only with the logarithm of the duration.
  private static final int LATENESS_DIVISOR = 4;

  private final WorkCount work = new WorkCount();
  private final List<TimedWork> timed = new CopyOnWriteArrayList<>();
  private final List<StoreProgress> stores = new CopyOnWriteArrayList<>();
  private final ServerTime system;
  private final HeartbeatPause heartbeatPause;
  private final Timers deadlines;
  private final Timers rounds;
  private final Timers polls;
  private final ReentrantLock pauseLock = new ReentrantLock();

  /// The condition of [#pause], which nothing signals.
  private final Condition pauseEnd;

  private final Clock clock;

  /// Held while a use begins, so that no client overtakes the one that waits after a standby.
  private final ReentrantLock entrance = new ReentrantLock();

  /// Held by the thread that advances the time or waits for the end of all work.
  private final ReentrantLock control = new ReentrantLock();

  private volatile long advancedNanos;

  /// @param advanced by how much this time is ahead of the system's at the beginning
  public ControlledTime(Duration advanced) {
    this(advanced, ServerTime.system());
  }

  /// @param system the time with which this one passes
  public ControlledTime(Duration advanced, ServerTime system) {
    this.advancedNanos = advanced.toNanos();
    this.system = system;
    this.clock = new AdvancedClock(system.clock(), this::advanced);
    this.heartbeatPause = new HeartbeatPause(system, work);
    this.deadlines = new Timers(this::nanoTime, system, work, () -> false);
    this.rounds = new Timers(this::nanoTime, system, work, heartbeatPause::holdsBack);
    this.polls = new Timers(this::nanoTime, system, work, heartbeatPause::holdsBack);
    this.pauseEnd = new IdleCondition(pauseLock, work, polls);
    timed.add(deadlines);
  }

  private static final class AdvancedClock extends Clock {
    private final Clock base;
    private final Supplier<Duration> advanced;

    AdvancedClock(Clock base, Supplier<Duration> advanced) {
      this.base = base;
      this.advanced = advanced;
    }

    @Override
    public ZoneId getZone() {
      return base.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return new AdvancedClock(base.withZone(zone), advanced);
    }

    @Override
    public Instant instant() {
      return base.instant().plus(advanced.get());
    }
  }

  /// Returns a time for another server, which continues from the present moment.
  public ControlledTime fork() {
    return new ControlledTime(advanced(), system);
  }

  /// By how much this time is ahead of the system's.
  public Duration advanced() {
    return Duration.ofNanos(advancedNanos);
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public long nanoTime() {
    return system.nanoTime() + advancedNanos;
  }

  @Override
  public Runnable register(TimedWork registered) {
    timed.add(registered);
    return () -> timed.remove(registered);
  }

  @Override
  public Runnable schedule(Duration delay, Runnable action) {
    return deadlines.add(
        TimeUnit.NANOSECONDS.convert(delay),
        () -> {
          // What the action causes may need fresh heartbeats, and polls.
          noteUse();
          action.run();
        });
  }

  @Override
  public Runnable schedulePeriodic(Duration delay, Runnable action) {
    return rounds.add(TimeUnit.NANOSECONDS.convert(delay), action);
  }

  @Override
  public Runnable schedulePoll(Duration longest, Runnable action) {
    return polls.add(TimeUnit.NANOSECONDS.convert(longest), action);
  }

  @Override
  public Condition idleCondition(ReentrantLock lock) {
    return new IdleCondition(lock, work, polls);
  }

  @Override
  @SuppressWarnings("WaitNotInLoop") // A pause may end early.
  public void pause(Duration longest) throws InterruptedException {
    pauseLock.lockInterruptibly();
    try {
      pauseEnd.awaitNanos(longest.toNanos());
    } finally {
      pauseLock.unlock();
    }
  }

  /// Lets the server stand by from now on, whenever nobody has used it for a few seconds.
  public void allowStandby() {
    heartbeatPause.allow();
  }

  @Override
  public Work beginUse() {
    entrance.lock();
    try {
      wake();
      awaitCatchUp();
    } finally {
      entrance.unlock();
    }
    AtomicBoolean isOpen = new AtomicBoolean(true);
    return () -> {
      if (isOpen.getAndSet(false)) {
        heartbeatPause.endUse();
      }
    };
  }

  private void awaitCatchUp() {
    while (heartbeatPause.isCatchingUp() && !Thread.currentThread().isInterrupted()) {
      if (awaitIdleInTurn(CATCH_UP_CHECK_NANOS)) {
        heartbeatPause.endCatchUp();
      }
    }
  }

  /// Reports that the server is about to wait for another program, such as a webhook. Clients then
  /// stop waiting for the work that a standby has held back, since that program may be one of them,
  /// or may never respond.
  public void noteOutboundCall() {
    heartbeatPause.endCatchUp();
  }

  /// Counts as a use that ends at once and waits for nothing, so the server may have stopped.
  public void noteUse() {
    wake();
    heartbeatPause.endUse();
  }

  /// Begins a use, and starts the work that a standby has held back.
  private void wake() {
    // As work, so that a client that arrives at the same moment waits for all of it.
    try (Work _ = beginWork()) {
      if (heartbeatPause.beginUse()) {
        rounds.catchUp();
        polls.catchUp();
      }
    }
  }

  @Override
  public void join(Thread thread) throws InterruptedException {
    Thread self = Thread.currentThread();
    work.setIdle(self);
    try {
      thread.join();
    } finally {
      work.setBusy(self);
    }
  }

  @Override
  public Work beginWork() {
    Thread self = Thread.currentThread();
    boolean wasBusy = work.isBusy(self);
    work.begin();
    return () -> {
      // A wait within the work has left the thread marked as busy. Unmark it: it may be a thread
      // that never waits again.
      if (!wasBusy) {
        work.setIdle(self);
      }
      work.end();
    };
  }

  @Override
  public Runnable asWork(Runnable task) {
    work.begin();
    return () -> {
      work.setBusy(Thread.currentThread());
      work.end();
      try {
        task.run();
      } finally {
        work.setIdle(Thread.currentThread());
      }
    };
  }

  /// Creates a work source, which is busy at first.
  public WorkSource newWorkSource() {
    return new WorkSource();
  }

  /// Something that has work at times, on no thread of its own: for example a watch, while it has
  /// events to send. Thread-safe.
  public final class WorkSource {
    private boolean isBusy = true;
    private boolean hasEnded;

    /// How often [#notifyWork] was called.
    private long notifications;

    private WorkSource() {
      work.begin();
    }

    /// Reports that there may be work.
    public synchronized void notifyWork() {
      notifications++;
      if (!isBusy && !hasEnded) {
        isBusy = true;
        work.begin();
      }
    }

    /// Returns the number of notifications so far, for [#setIdle]. To be called before checking for
    /// work.
    public synchronized long notifications() {
      return notifications;
    }

    /// Reports that there is no work.
    ///
    /// @param seen what [#notifications] returned before the check for work; if there were more
    ///   since, the source stays busy
    public synchronized void setIdle(long seen) {
      if (isBusy && notifications == seen) {
        isBusy = false;
        work.end();
      }
    }

    /// Reports that there will never be work again. Later notifications are ignored.
    public synchronized void end() {
      hasEnded = true;
      setIdle(notifications);
    }
  }

  /// Waits in the middle of some work until a duration has passed by this time. [#awaitQuiescence]
  /// waits for the end of this work; [#advance] does not, but ends the wait when it reaches its
  /// moment.
  public void sleep(Duration duration) throws InterruptedException {
    Sleep sleep = new Sleep(nanoTime() + duration.toNanos());
    Runnable registration = register(sleep);
    work.setIdle(sleep.thread);
    work.end();
    try {
      sleep.await();
    } finally {
      // In this order, so that there is no moment at which [#awaitQuiescence] would miss the work.
      sleep.endWait();
      registration.run();
    }
  }

  /// Calls an action when a duration has passed by this time. Until then [#awaitQuiescence] waits
  /// for it, but [#advance] does not.
  ///
  /// @param action must be quick and must not block
  /// @return calls the action at once, unless it was called
  public Runnable callAfter(Duration duration, Runnable action) {
    Moment moment = new Moment(nanoTime() + duration.toNanos(), new CompletableFuture<>());
    Runnable registration = register(moment);
    // The registration ends after the action, so that the action still counts as work.
    var _ = moment.reached().thenRun(action).whenComplete((_, _) -> registration.run());
    moment.reached().completeOnTimeout(null, duration.toNanos(), TimeUnit.NANOSECONDS);
    return moment::runDue;
  }

  private record Moment(long due, CompletableFuture<@Nullable Void> reached) implements TimedWork {
    @Override
    public OptionalLong nextDue() {
      return reached.isDone() ? OptionalLong.empty() : OptionalLong.of(due);
    }

    @Override
    public void runDue() {
      reached.complete(null);
    }

    @Override
    public boolean isUnderWay() {
      return true;
    }
  }

  private final class Sleep implements TimedWork {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition woken = lock.newCondition();
    private final Thread thread = Thread.currentThread();

    /// Whether the thread counted as busy, besides the work that it is doing.
    private final boolean wasBusy = work.isBusy(thread);

    private final long due;

    /// Whether the wait is over, so that the work counts again.
    private boolean isOver;

    Sleep(long due) {
      this.due = due;
    }

    void await() throws InterruptedException {
      lock.lockInterruptibly();
      try {
        while (!isOver && due - nanoTime() > 0) {
          woken.awaitNanos(due - nanoTime());
        }
      } finally {
        lock.unlock();
      }
    }

    void endWait() {
      lock.lock();
      try {
        if (!isOver) {
          isOver = true;
          work.begin();
          if (wasBusy) {
            work.setBusy(thread);
          }
        }
        woken.signal();
      } finally {
        lock.unlock();
      }
    }

    @Override
    public OptionalLong nextDue() {
      lock.lock();
      try {
        return isOver ? OptionalLong.empty() : OptionalLong.of(due);
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void runDue() {
      endWait();
    }

    @Override
    public boolean isUnderWay() {
      return true;
    }
  }

  @Override
  public Runnable follow(StoreProgress store) {
    // After a restart, they would keep the previous server in memory.
    work.removeEndedThreads();
    stores.add(store);
    return () -> stores.remove(store);
  }

  /// Advances the time. Stops at each moment at which something falls due, does it, and waits until
  /// the work of that moment has ended. Stops for [periodic work][#schedulePeriodic] less and less
  /// often, but leaves none overdue.
  ///
  /// @throws IllegalArgumentException if the duration is negative or longer than 200 years
  public void advance(Duration duration) {
    if (duration.isNegative() || duration.compareTo(MAX_ADVANCE.minus(advanced())) > 0) {
      throw new IllegalArgumentException(
          "cannot advance the time by " + duration + ": must be between 0 and 200 years in total");
    }
    try (Work _ = beginUse()) {
      advanceInSteps(duration);
    }
  }

  private void advanceInSteps(Duration duration) {
    control.lock();
    try {
      boolean isIdle = awaitIdle(MAX_WAIT_FOR_WORK.toNanos(), /* includesPostponed= */ false) > 0;
      // Only now, so that what the work under way postpones by this duration falls due too.
      long start = nanoTime();
      long target = start + duration.toNanos();
      Optional<Long> next = nextStop(start, target);
      while (next.isPresent() && next.get() - target <= 0) {
        advanceTo(next.get());
        runDue();
        isIdle =
            awaitIdle(isIdle ? MAX_WAIT_FOR_WORK.toNanos() : 0, /* includesPostponed= */ false) > 0;
        next = nextStop(start, target);
      }
      advanceTo(target);
      polls.runShort(SHORT_POLL);
      timed.forEach(TimedWork::onAdvance);
      List.of(deadlines, rounds, polls).forEach(Timers::catchUp);
    } finally {
      control.unlock();
    }
  }

  private Optional<Long> nextStop(long start, long target) {
    long now = nanoTime();
    long lateness = Math.max(0, now - start - EXACT_PERIOD.toNanos()) / LATENESS_DIVISOR;
    long notBefore = now + Math.min(lateness, target - now);
    Optional<Long> forPeriodic =
        earliest(dueTimes(List.of(rounds))).map(due -> due - notBefore < 0 ? notBefore : due);
    return earliest(Stream.concat(dueTimes(timed), forPeriodic.stream()));
  }

  private void advanceTo(long moment) {
    // Only the thread that holds `control` writes it.
    long now = advancedNanos;
    advancedNanos = now + Math.max(0, moment - nanoTime());
  }

  /// Returns when postponed work is due next, as a value of [#nanoTime]; empty if there is none.
  public Optional<Long> nextDue() {
    return earliest(Stream.concat(dueTimes(timed), dueTimes(List.of(rounds))));
  }

  private static Stream<Long> dueTimes(List<TimedWork> candidates) {
    return candidates.stream()
        .map(TimedWork::nextDue)
        .filter(OptionalLong::isPresent)
        .map(OptionalLong::getAsLong);
  }

  private static Optional<Long> earliest(Stream<Long> moments) {
    return moments.reduce((first, second) -> first - second <= 0 ? first : second);
  }

  private boolean isDue(TimedWork candidate) {
    OptionalLong due = candidate.nextDue();
    return due.isPresent() && due.getAsLong() - nanoTime() <= 0;
  }

  private void runDue() {
    Stream.concat(timed.stream(), Stream.of(rounds)).filter(this::isDue).forEach(TimedWork::runDue);
  }

  /// Waits until no work is left, not even work that was only postponed for a moment, such as a
  /// retry ([TimedWork#isUnderWay]).
  ///
  /// No work of the server itself is missed: between two steps, such as a change in the store and
  /// the reaction of a controller, something always counts as work. Threads that poll for work at
  /// intervals are woken to poll once more.
  ///
  /// @return false if work was left at the timeout
  public boolean awaitQuiescence(Duration timeout) throws InterruptedException {
    try (Work _ = beginUse()) {
      return pollUntilQuiet(timeout);
    }
  }

  private boolean pollUntilQuiet(Duration timeout) throws InterruptedException {
    long remaining = timeout.toNanos();
    long start = System.nanoTime();
    if (!control.tryLock(remaining, TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      while (true) {
        remaining =
            awaitIdle(
                timeout.toNanos() - (System.nanoTime() - start), /* includesPostponed= */ true);
        long revision = revision();
        if (remaining > 0) {
          polls.runShort(SHORT_POLL);
          remaining = awaitIdle(remaining, /* includesPostponed= */ true);
        }
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (remaining <= 0) {
          return false;
        }
        if (revision() == revision) {
          return true;
        }
      }
    } finally {
      control.unlock();
    }
  }

  /// Waits until the caches and informers have all changes and nothing is being worked on. Unlike
  /// [#awaitQuiescence], it does not wait for postponed work, and wakes no thread that polls.
  ///
  /// @return false if work was left at the timeout
  public boolean awaitIdle(Duration timeout) {
    try (Work _ = beginUse()) {
      return awaitIdleInTurn(timeout.toNanos());
    }
  }

  private boolean awaitIdleInTurn(long nanos) {
    control.lock();
    try {
      return awaitIdle(nanos, /* includesPostponed= */ false) > 0;
    } finally {
      control.unlock();
    }
  }

  /// Whether [#awaitIdle] would return at once. Does not end a standby.
  public boolean isIdle() {
    return work.isIdle(this::areCachesCaughtUp);
  }

  private long revision() {
    return stores.stream().mapToLong(StoreProgress::revision).sum();
  }

  /// Waits until no work is left.
  ///
  /// @param includesPostponed whether to wait also for work that was postponed for a moment
  /// @return the remaining time; 0 or less if work was left when the time had passed
  private long awaitIdle(long nanos, boolean includesPostponed) {
    long end = System.nanoTime() + nanos;
    runDue();
    while (true) {
      long ended = work.ended();
      if (work.isIdle(() -> isNothingPending(includesPostponed))) {
        return Math.max(1, end - System.nanoTime());
      }
      if (end - System.nanoTime() <= 0 || Thread.currentThread().isInterrupted()) {
        return 0;
      }
      boolean waitsForStore = work.isIdle(() -> !areCachesCaughtUp());
      work.awaitEnd(ended, waitsForStore ? STORE_CHECK_NANOS : WORK_CHECK_NANOS);
    }
  }

  /// Asking all timed work is expensive, so this is called only when no work is running.
  private boolean isNothingPending(boolean includesPostponed) {
    runDue();
    return areCachesCaughtUp()
        && (!includesPostponed || timed.stream().noneMatch(TimedWork::isUnderWay));
  }

  private boolean areCachesCaughtUp() {
    return stores.stream().allMatch(StoreProgress::isCaughtUp);
  }
}
