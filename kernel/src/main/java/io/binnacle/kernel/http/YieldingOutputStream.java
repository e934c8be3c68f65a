package io.binnacle.kernel.http;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/// Lets other requests continue while a long response is written. Otherwise a virtual thread that
/// never blocks, such as one that compresses, would occupy its carrier thread until it is done.
final class YieldingOutputStream extends FilterOutputStream {
  /// Compressing so many bytes takes about a millisecond.
  private static final int BYTES_BETWEEN_YIELDS = 256 << 10;

  private int written;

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
      Thread.yield();
    }
  }
}
