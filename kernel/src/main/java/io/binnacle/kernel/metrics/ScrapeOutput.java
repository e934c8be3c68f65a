package io.binnacle.kernel.metrics;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Collects metrics in Prometheus' text format. Confined to one thread.
final class ScrapeOutput {
  private byte[] bytes;
  private int length;

  /// @param capacity the expected length; it may become longer
  ScrapeOutput(int capacity) {
    this.bytes = new byte[capacity];
  }

  static byte[] encode(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  ScrapeOutput add(byte[] text) {
    if (bytes.length - length < text.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + text.length));
    }
    System.arraycopy(text, 0, bytes, length, text.length);
    length += text.length;
    return this;
  }

  ScrapeOutput add(String text) {
    return add(encode(text));
  }

  /// Adds the value at the end of a line.
  void endLine(long value) {
    add(value >= 0 && value < SMALL.length ? SMALL[(int) value] : encode(value + "\n"));
  }

  void endLine(double value) {
    add(value + "\n");
  }

  byte[] toArray() {
    return Arrays.copyOf(bytes, length);
  }

  /// Most buckets of most histograms have such counts.
  private static final byte[][] SMALL = new byte[256][];

  static {
    for (int i = 0; i < SMALL.length; i++) {
      SMALL[i] = encode(i + "\n");
    }
  }
}
