package io.binnacle.httpserver;

import io.binnacle.kernel.exchange.BodyWriter;
import io.binnacle.kernel.time.CooperativeYield;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;

/// Lets other requests continue while a long response is written. Otherwise a virtual thread that
/// never blocks, such as one that compresses, would occupy its carrier thread until it is done.
///
/// While there are fewer long responses than carriers, one is left for the others, and none waits.
final class YieldingOutputStream extends FilterOutputStream {

  /// The JVM's default. A server can have more, and then yields earlier than it must.
  private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

  /// Longer with more processors, since all of them get their slices from the one line of
  /// [CooperativeYield].
  private static final long SLICE_NANOS = 500_000L * CARRIERS;

  private static final int BYTES_BETWEEN_CLOCK_READS = 64 << 10;

  /// How many responses are being written that have used up a slice.
  private static final AtomicInteger LONG_RESPONSES = new AtomicInteger();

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
      CooperativeYield.giveWay();
    }
    sliceStart = System.nanoTime();
  }
}
