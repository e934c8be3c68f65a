package io.binnacle.httpserver;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;

/// Compresses fast rather than well, as kube-apiserver does. Not thread-safe.
///
/// zlib is slowest on data without repetitions, such as the Base64 of Helm's releases. Huffman
/// coding alone makes that data as small in a third of the time, so the search for repetitions
/// pauses where it finds none.
final class AdaptiveDeflater {
  private static final int WINDOW_BYTES = 64 << 10;

  /// Base64 of random bytes shrinks to between 0.71 and 0.76, and JSON without the search to less
  /// than this.
  private static final double POOR_RATIO = 0.69;

  /// After this many windows, the search gets another chance.
  private static final int PAUSED_WINDOWS = 31;

  private final Deflater deflater;
  private final OutputStream out;
  private final byte[] buffer = new byte[32 << 10];
  private int windowInput;
  private int windowOutput;
  private int poorWindows;

  /// @param deflater the caller finishes and closes it
  AdaptiveDeflater(Deflater deflater, OutputStream out) {
    this.deflater = deflater;
    this.out = out;
    deflater.setLevel(Deflater.BEST_SPEED);
  }

  void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int part = Math.min(length - done, WINDOW_BYTES - windowInput);
      deflater.setInput(bytes, offset + done, part);
      while (!deflater.needsInput()) {
        deflate(Deflater.NO_FLUSH);
      }
      done += part;
      windowInput += part;
      if (windowInput == WINDOW_BYTES) {
        endWindow();
      }
    }
  }

  /// Writes all pending output, which ends at a byte with an empty block.
  void flush() throws IOException {
    boolean isFull;
    do {
      isFull = deflate(Deflater.SYNC_FLUSH) == buffer.length;
    } while (isFull);
  }

  private void endWindow() throws IOException {
    flush();
    poorWindows =
        windowOutput > POOR_RATIO * windowInput ? (poorWindows + 1) % (PAUSED_WINDOWS + 1) : 0;
    deflater.setStrategy(poorWindows > 0 ? Deflater.HUFFMAN_ONLY : Deflater.DEFAULT_STRATEGY);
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
}
