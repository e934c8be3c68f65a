package org.apache.ratis.util;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/// Lets one thread wait for signals. Thread-safe.
///
/// Replaces the class of the same name in Ratis, which loses a signal that is sent just before the
/// wait: the thread that applies committed entries then slept for 100 ms. Ratis creates the object
/// itself, so a fixed class can only be provided under the same name. No Ratis issue is known for
/// this bug, so check the class at each upgrade of Ratis.
@NullMarked
public class AwaitForSignal {
  private final String name;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition signalled = lock.newCondition();

  /// Whether a signal came since the last wait. Guarded by the lock.
  private boolean isSignalled;

  /// @param name names the waiting thread in [#toString]
  public AwaitForSignal(Object name) {
    this.name = name + "-" + getClass().getSimpleName();
  }

  /// Waits until there was a signal since the last wait.
  public void await() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!isSignalled) {
        signalled.await();
      }
      isSignalled = false;
    } finally {
      lock.unlock();
    }
  }

  /// Waits until there was a signal since the last wait, or the time is over.
  ///
  /// @return whether there was a signal
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long remaining = unit.toNanos(time);
      while (!isSignalled && remaining > 0) {
        remaining = signalled.awaitNanos(remaining);
      }
      boolean wasSignalled = isSignalled;
      isSignalled = false;
      return wasSignalled;
    } finally {
      lock.unlock();
    }
  }

  /// Wakes the thread that waits, or else ends its next wait at once.
  public void signal() {
    lock.lock();
    try {
      isSignalled = true;
      signalled.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
