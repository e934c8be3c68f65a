package io.binnacle.kernel.time;

import io.binnacle.spi.Ticker;
import io.binnacle.threads.TimerCoalescing;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The time of a server, and the methods by which its threads wait for work. An ordinary server has
/// the system's time. In an embedded control plane a test can advance the time, and wait until the
/// server has no work left: a thread counts as idle while it waits in one of these methods.
///
/// An embedded control plane that nobody [uses][#beginUse] stands by: periodic work, polls, and the
/// timeouts of pauses and idle conditions wait until the next use or [deadline][#schedule].
///
/// Waits in the middle of some work, and timeouts of requests and connections, use
/// `System.nanoTime` and ordinary conditions.
public interface ServerTime extends Ticker {

  Clock clock();

  /// Calls an action once, when a delay has passed by this time. No thread waits meanwhile. The
  /// owner must cancel the timer when it stops.
  ///
  /// @param action counts as work; must be quick and must not block
  /// @return cancels the timer; an action that is about to run may still run
  Runnable schedule(Duration delay, Runnable action);

  /// Like [#schedule], for the next round of periodic work, such as a heartbeat. While a test
  /// advances the time by a lot, such work runs late, and once for all the times that it has
  /// missed.
  default Runnable schedulePeriodic(Duration delay, Runnable action) {
    return schedule(delay, action);
  }

  /// Like [#schedule], for the next poll: the action runs when a [#pause] would return.
  default Runnable schedulePoll(Duration longest, Runnable action) {
    return schedule(longest, action);
  }

  /// Returns a condition on which threads wait while they have no work. A wait with a timeout may
  /// end early, so the thread must check by itself whether there is work.
  Condition idleCondition(ReentrantLock lock);

  /// Pauses a thread that polls for work. May return early.
  void pause(Duration longest) throws InterruptedException;

  /// Like [#pause], but returns at most one [TimerCoalescing#TICK] early.
  default void rest(Duration duration) throws InterruptedException {
    long end = nanoTime() + duration.toNanos();
    for (long left = duration.toNanos(); left > 0; left = end - nanoTime()) {
      pause(Duration.ofNanos(left));
    }
  }

  /// Holds back some work, so that other work can finish first. Unlike a [#pause], it is not cut
  /// short to share a wakeup: it returns early only in a control plane whose time a test controls.
  default void delay(Duration duration) throws InterruptedException {
    pause(duration);
  }

  /// Keeps the server from standing by until the result is closed. After a standby, waits until the
  /// heartbeats and polls have caught up, so a request calls this before [#beginWork].
  default Work beginUse() {
    return () -> {};
  }

  /// Waits for the end of another thread that waits for work by these methods.
  void join(Thread thread) throws InterruptedException;

  /// Begins some work, such as a request, on a thread that neither waited for it by one of these
  /// methods nor was started with [#asWork].
  ///
  /// @return ends the work when it is closed
  Work beginWork();

  /// Returns a task for a new thread, which counts as busy from this call on until it waits for
  /// work for the first time.
  Runnable asWork(Runnable task);

  /// Adds the store, whose changes count as work until the server's caches contain them.
  ///
  /// @return removes the store again; the time may outlive the server
  Runnable follow(StoreProgress store);

  /// Work that the server is doing. The thread that began it closes it at its end.
  interface Work extends AutoCloseable {
    @Override
    void close();
  }

  /// How far the server's caches are behind its store.
  interface StoreProgress {
    /// The newest revision of the store.
    long revision();

    /// Whether the caches have all changes up to the newest revision and have passed them on.
    boolean isCaughtUp();
  }

  /// The time of the system.
  static ServerTime system() {
    return SystemTime.INSTANCE;
  }
}
