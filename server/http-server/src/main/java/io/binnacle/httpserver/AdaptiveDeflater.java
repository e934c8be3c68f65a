package io.binnacle.httpserver;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;

/// Writes deflate blocks, fast rather than small, as kube-apiserver does. Not thread-safe.
///
/// zlib is slowest on data without repetitions, such as the Base64 of Helm's releases: it would
/// take 30 ms for a megabyte, to save a quarter. Such data stays uncompressed.
final class AdaptiveDeflater implements AutoCloseable {
  /// Base64 of random bytes shrinks to between 0.71 and 0.78.
  private static final double POOR_RATIO = 0.69;

  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, /* nowrap= */ true);
  private final OutputStream out;
  private final byte[] buffer = new byte[64 << 10];
  private Window window = Window.SAMPLE;
  private int windowInput;
  private int windowOutput;

  /// A run of input with one level of compression.
  private enum Window {
    SAMPLE(4 << 10, Deflater.BEST_SPEED),
    COMPRESSED(64 << 10, Deflater.BEST_SPEED),
    UNCOMPRESSED(256 << 10, Deflater.NO_COMPRESSION);

    private final int bytes;
    private final int level;

    Window(int bytes, int level) {
      this.bytes = bytes;
      this.level = level;
    }
  }

  AdaptiveDeflater(OutputStream out) {
    this.out = out;
  }

  void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int part = Math.min(length - done, window.bytes - windowInput);
      deflater.setInput(bytes, offset + done, part);
      while (!deflater.needsInput()) {
        deflate(Deflater.NO_FLUSH);
      }
      done += part;
      windowInput += part;
      if (windowInput == window.bytes) {
        endWindow();
      }
    }
  }

  /// Writes all pending output, which ends at a byte with an empty block. Blocks of any other
  /// origin may follow, unless this deflater is used again.
  void flush() throws IOException {
    boolean isFull;
    do {
      isFull = deflate(Deflater.SYNC_FLUSH) == buffer.length;
    } while (isFull);
  }

  private void endWindow() throws IOException {
    flush();
    if (window == Window.UNCOMPRESSED) {
      window = Window.SAMPLE;
    } else {
      window = windowOutput > POOR_RATIO * windowInput ? Window.UNCOMPRESSED : Window.COMPRESSED;
    }
    deflater.setLevel(window.level);
    // The call that applies a new level still treats its input by the old one, and does not flush.
    deflate(Deflater.NO_FLUSH);
    windowInput = 0;
    windowOutput = 0;
  }

  private int deflate(int flush) throws IOException {
    int written = deflater.deflate(buffer, 0, buffer.length, flush);
    if (written > 0) {
      out.write(buffer, 0, written);
      windowOutput += written;
    }
    return written;
  }

  /// Frees the native memory, and drops pending output.
  @Override
  public void close() {
    deflater.close();
  }
}
