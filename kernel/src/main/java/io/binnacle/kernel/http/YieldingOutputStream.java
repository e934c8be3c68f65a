package io.binnacle.kernel.http;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Lets other requests continue while a long response is written. Otherwise a virtual thread that
/// never blocks, such as one that compresses, would occupy its carrier thread until it is done.
final class YieldingOutputStream extends FilterOutputStream {
  /// Compressing so many bytes takes about a millisecond.
  private static final int BYTES_BETWEEN_YIELDS = 256 << 10;

  /// Yielding is not enough: the thread comes back in a queue of its carrier, and a carrier looks
  /// at no other queue while its own has work. A thread that parks leaves that queue.
  private static final long NANOS_BETWEEN_PARKS = TimeUnit.MILLISECONDS.toNanos(10);

  private int written;
  private long lastPark = System.nanoTime();

  YieldingOutputStream(OutputStream out) {
    super(out);
  }

  @Override
  public void write(int b) throws IOException {
    out.write(b);
  }

  @Override
  @SuppressWarnings("ThreadPriorityCheck") // Only how long others wait depends on it.
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
    written += length;
    if (written >= BYTES_BETWEEN_YIELDS) {
      written = 0;
      if (System.nanoTime() - lastPark < NANOS_BETWEEN_PARKS) {
        Thread.yield();
      } else {
        LockSupport.parkNanos(1);
        lastPark = System.nanoTime();
      }
    }
  }
}
