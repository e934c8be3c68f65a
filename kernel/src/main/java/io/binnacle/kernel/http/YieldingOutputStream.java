package io.binnacle.kernel.http;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Lets other requests continue while a long response is written. Otherwise a virtual thread that
/// never blocks, such as one that compresses, would occupy its carrier thread until it is done.
///
/// `Thread.yield` is not enough: a carrier stays with one of the scheduler's queues until that is
/// empty, so threads that yield to each other keep out those that the network or the store has
/// woken. Here all long responses wait in one line after each slice of time, and the first of them
/// for a moment more. The carrier then finds none of them ready, and looks into the other queues.
final class YieldingOutputStream extends FilterOutputStream {
  private static final long GAP_NANOS = 50_000;

  /// Longer with more processors, since all of them get their slices from the one line.
  private static final long SLICE_NANOS = 500_000L * Runtime.getRuntime().availableProcessors();

  private static final int BYTES_BETWEEN_CLOCK_READS = 64 << 10;

  /// One for the process, as the scheduler is.
  private static final Lock LINE = new ReentrantLock(/* fair= */ true);

  private static volatile long lastSliceEnd = System.nanoTime();

  private long sliceStart = System.nanoTime();
  private int written;

  YieldingOutputStream(OutputStream out) {
    super(out);
  }

  @Override
  public void write(int b) throws IOException {
    out.write(b);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
    written += length;
    if (written >= BYTES_BETWEEN_CLOCK_READS) {
      written = 0;
      if (System.nanoTime() - sliceStart >= SLICE_NANOS) {
        awaitNextSlice();
        sliceStart = System.nanoTime();
      }
    }
  }

  private static void awaitNextSlice() {
    lastSliceEnd = System.nanoTime();
    LINE.lock();
    try {
      if (System.nanoTime() - lastSliceEnd < GAP_NANOS) {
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
}
