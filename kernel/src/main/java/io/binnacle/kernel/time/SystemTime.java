package io.binnacle.kernel.time;

import io.binnacle.threads.TimerCoalescing;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The system's time, which ordinary servers use. Does not track which threads are busy.
final class SystemTime implements ServerTime {
  static final SystemTime INSTANCE = new SystemTime();

  private static final Work UNCOUNTED = () -> {};

  private final Clock clock = Clock.systemUTC();

  private SystemTime() {}

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Runnable schedule(Duration delay, Runnable action) {
    // Created here, so that it has the caller's context class loader.
    Thread thread = Thread.ofVirtual().name("timer").unstarted(action);
    CompletableFuture<Boolean> isDue = new CompletableFuture<>();
    var _ =
        isDue
            .completeOnTimeout(true, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS)
            .thenAccept(
                due -> {
                  if (due) {
                    thread.start();
                  }
                });
    return () -> isDue.complete(false);
  }

  @Override
  public Condition idleCondition(ReentrantLock lock) {
    return lock.newCondition();
  }

  @Override
  public void pause(Duration longest) throws InterruptedException {
    TimerCoalescing.sleep(longest);
  }

  @Override
  public void delay(Duration duration) throws InterruptedException {
    Thread.sleep(duration);
  }

  @Override
  public void rest(Duration duration) throws InterruptedException {
    pause(duration);
  }

  @Override
  public void join(Thread thread) throws InterruptedException {
    thread.join();
  }

  @Override
  public Work beginWork() {
    return UNCOUNTED;
  }

  @Override
  public Runnable asWork(Runnable task) {
    return task;
  }

  @Override
  public Runnable follow(StoreProgress store) {
    return () -> {};
  }
}
