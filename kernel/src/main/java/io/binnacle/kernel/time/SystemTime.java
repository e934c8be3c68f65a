package io.binnacle.kernel.time;

import java.time.Clock;
import java.time.Duration;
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
  public Condition idleCondition(ReentrantLock lock) {
    return lock.newCondition();
  }

  @Override
  public void pause(Duration longest) throws InterruptedException {
    Thread.sleep(longest);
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
  public void follow(StoreProgress store) {}
}
