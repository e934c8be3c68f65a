package io.binnacle.transport.http;

import io.binnacle.kernel.exchange.BodyWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;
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
/// While there are fewer long responses than carriers, one is left for the others, and none waits.
final class YieldingOutputStream extends FilterOutputStream {
  private static final long GAP_NANOS = 50_000;

  private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

  /// Longer with more processors, since all of them get their slices from the one line.
  private static final long SLICE_NANOS = 500_000L * CARRIERS;

  private static final int BYTES_BETWEEN_CLOCK_READS = 64 << 10;

  /// One for the process, as the scheduler is.
  private static final Lock LINE = new ReentrantLock(/* fair= */ true);

  /// How many responses are being written that have used up a slice.
  private static final AtomicInteger LONG_RESPONSES = new AtomicInteger();

  private static volatile long lastSliceEnd = System.nanoTime();

  private long sliceStart = System.nanoTime();
  private int written;
  private boolean isLong;

  private YieldingOutputStream(OutputStream out) {
    super(out);
  }

  /// Writes a body, and leaves the stream open.
  static void writeBody(BodyWriter body, OutputStream out) throws IOException {
    YieldingOutputStream yielding = new YieldingOutputStream(out);
    try {
      body.writeTo(yielding);
    } finally {
      if (yielding.isLong) {
        LONG_RESPONSES.decrementAndGet();
      }
    }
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
        endSlice();
      }
    }
  }

  private void endSlice() {
    int longResponses = isLong ? LONG_RESPONSES.get() : LONG_RESPONSES.incrementAndGet();
    isLong = true;
    if (longResponses >= CARRIERS) {
      awaitNextSlice();
    }
    sliceStart = System.nanoTime();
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
