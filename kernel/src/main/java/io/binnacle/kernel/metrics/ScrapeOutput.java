package io.binnacle.kernel.metrics;

import io.binnacle.kernel.exchange.ContentBody;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Collects metrics in Prometheus' text format. The time series keep nearly all of that text
/// encoded. It is only referred to here, and copied while the response is written. Confined to one
/// thread.
final class ScrapeOutput {
  private static final int BUFFER_BYTES = 128 << 10;

  /// Most buckets of most histograms have such counts.
  private static final byte[][] SMALL = new byte[256][];

  private static final byte[][] SMALL_DOUBLES = new byte[SMALL.length][];

  static {
    for (int i = 0; i < SMALL.length; i++) {
      SMALL[i] = encode(i + "\n");
      SMALL_DOUBLES[i] = encode(text(i) + "\n");
    }
  }

  private final List<byte[]> pieces;
  private long length;

  /// @param expectedPieces how often something will be added; it may become more
  ScrapeOutput(int expectedPieces) {
    this.pieces = new ArrayList<>(expectedPieces);
  }

  static byte[] encode(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /// Returns the end of a line with this value.
  static byte[] lineEnd(long value) {
    return value >= 0 && value < SMALL.length ? SMALL[(int) value] : encode(value + "\n");
  }

  /// @param text must never be modified
  ScrapeOutput add(byte[] text) {
    pieces.add(text);
    length += text.length;
    return this;
  }

  ScrapeOutput add(String text) {
    return add(encode(text));
  }

  /// Adds the value at the end of a line.
  void endLine(long value) {
    add(lineEnd(value));
  }

  void endLine(double value) {
    int whole = (int) value;
    boolean isSmall = whole >= 0 && whole < SMALL.length && Double.compare(whole, value) == 0;
    add(isSmall ? SMALL_DOUBLES[whole] : encode(text(value) + "\n"));
  }

  static String text(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    return Double.toString(value);
  }

  int pieces() {
    return pieces.size();
  }

  /// Returns the text. Nothing may be added afterwards.
  ContentBody toBody() {
    return new Body(pieces, length);
  }

  byte[] toArray() {
    ByteBuffer text = ByteBuffer.allocate(Math.toIntExact(length));
    pieces.forEach(text::put);
    return text.array();
  }

  private record Body(List<byte[]> pieces, long length) implements ContentBody {
    @Override
    public void writeTo(OutputStream out) throws IOException {
      byte[] buffer = new byte[BUFFER_BYTES];
      int filled = 0;
      for (byte[] piece : pieces) {
        int taken = 0;
        // Whole buffers become whole frames and records of the connection.
        while (piece.length - taken > buffer.length - filled) {
          System.arraycopy(piece, taken, buffer, filled, buffer.length - filled);
          taken += buffer.length - filled;
          out.write(buffer);
          filled = 0;
        }
        System.arraycopy(piece, taken, buffer, filled, piece.length - taken);
        filled += piece.length - taken;
      }
      out.write(buffer, 0, filled);
    }

    @Override
    public boolean isRepetitiveText() {
      return true;
    }
  }
}
