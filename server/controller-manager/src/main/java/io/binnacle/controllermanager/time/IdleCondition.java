package io.binnacle.controllermanager.time;

import java.util.ArrayDeque;
import java.util.Date;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// A condition whose waiting threads count as idle. A signalled thread counts as busy from the
/// signal on, even before it runs again: otherwise the work that it is signalled for would not
/// count for a moment. All state is guarded by the lock.
final class IdleCondition implements Condition {
  private final ReentrantLock lock;
  private final WorkCount work;
  private final Timers polls;
  private final Deque<Waiter> waiters = new ArrayDeque<>();

  private final class Waiter {
    final Thread thread = Thread.currentThread();
    final Condition woken = lock.newCondition();
    boolean signalled;
    boolean expired;

    void wake() {
      work.setBusy(thread);
      woken.signal();
    }

    void expire() {
      lock.lock();
      try {
        if (waiters.remove(this)) {
          expired = true;
          wake();
        }
      } finally {
        lock.unlock();
      }
    }
  }

  IdleCondition(ReentrantLock lock, WorkCount work, Timers polls) {
    this.lock = lock;
    this.work = work;
    this.polls = polls;
  }

  @Override
  public void await() throws InterruptedException {
    Waiter self = new Waiter();
    enter(self);
    try {
      while (!self.signalled) {
        self.woken.await();
      }
    } catch (InterruptedException ended) {
      passSignalOn(self);
      throw ended;
    } finally {
      leave(self);
    }
  }

  @Override
  public void awaitUninterruptibly() {
    Waiter self = new Waiter();
    enter(self);
    while (!self.signalled) {
      self.woken.awaitUninterruptibly();
    }
    leave(self);
  }

  @Override
  public long awaitNanos(long nanos) throws InterruptedException {
    if (nanos <= 0) {
      return nanos;
    }
    long start = System.nanoTime();
    Waiter self = new Waiter();
    // Before the thread counts as idle: a caller that then runs all polls must find this one.
    Runnable cancelTimeout = polls.add(nanos, self::expire);
    enter(self);
    try {
      while (!self.signalled && !self.expired) {
        self.woken.await();
      }
    } catch (InterruptedException ended) {
      passSignalOn(self);
      throw ended;
    } finally {
      cancelTimeout.run();
      leave(self);
    }
    long remaining = nanos - (System.nanoTime() - start);
    // A signalled thread must not get a result that means a timeout.
    return self.signalled ? Math.max(1, remaining) : Math.min(0, remaining);
  }

  @Override
  @SuppressWarnings("WaitNotInLoop") // The caller waits in a loop.
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    return awaitNanos(unit.toNanos(time)) > 0;
  }

  @Override
  public boolean awaitUntil(Date deadline) {
    throw new UnsupportedOperationException("wait for a duration");
  }

  private void enter(Waiter self) {
    waiters.add(self);
    work.setIdle(self.thread);
  }

  /// Signals another thread if the interrupted one was signalled: it may end without doing the work
  /// that the signal was for.
  private void passSignalOn(Waiter interrupted) {
    if (interrupted.signalled) {
      signal();
    }
  }

  private void leave(Waiter self) {
    if (Thread.currentThread().isInterrupted()) {
      passSignalOn(self);
    }
    if (waiters.remove(self)) {
      work.setBusy(self.thread);
    }
  }

  @Override
  public void signal() {
    Waiter first = waiters.poll();
    if (first != null) {
      first.signalled = true;
      first.wake();
    }
  }

  @Override
  public void signalAll() {
    while (!waiters.isEmpty()) {
      signal();
    }
  }
}
