package io.binnacle.kernel.time;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Lets long computations share the carriers of virtual threads, which the JVM never takes from a
/// thread that does not block.
///
/// `Thread.yield` is not enough: a carrier stays with one of the scheduler's queues until that is
/// empty, so threads that yield to each other keep out those that the network or the store has
/// woken. Here all long computations wait in one line, and the first of them for a moment more. The
/// carrier then finds none of them ready, and looks into the other queues.
public final class CooperativeYield {
  private static final long GAP_NANOS = 50_000;

  /// Parsing this many pods takes some tens of milliseconds.
  private static final int OBJECTS_PER_TURN = 1024;

  /// One for the process, as the scheduler is.
  private static final Lock LINE = new ReentrantLock(/* fair= */ true);

  private static volatile long lastArrival = System.nanoTime();

  private CooperativeYield() {}

  /// Lets the threads run that are ready. Does nothing on a platform thread, which has no carrier.
  public static void giveWay() {
    if (!Thread.currentThread().isVirtual()) {
      return;
    }
    lastArrival = System.nanoTime();
    LINE.lock();
    try {
      if (System.nanoTime() - lastArrival < GAP_NANOS) {
        long end = System.nanoTime() + GAP_NANOS;
        // A wake-up that was meant for an earlier wait ends this one early.
        for (long left = GAP_NANOS; left > 0; left = end - System.nanoTime()) {
          LockSupport.parkNanos(left);
        }
      }
    } finally {
      LINE.unlock();
    }
  }

  /// Gives way now and then in a loop that may parse each of very many objects.
  ///
  /// @param position the position of the next object
  public static void giveWayAt(int position) {
    if ((position + 1) % OBJECTS_PER_TURN == 0) {
      giveWay();
    }
  }
}
