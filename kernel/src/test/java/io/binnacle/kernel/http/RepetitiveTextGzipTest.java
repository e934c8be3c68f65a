package io.binnacle.kernel.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What is compressed here, zlib must read.
class RepetitiveTextGzipTest {
  private final Random random = new Random(1);

  /// Compresses in writes of any length, checks the result, and returns its length.
  private int compressedLength(byte[] text) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new RepetitiveTextGzip(compressed)) {
      for (int written = 0; written < text.length; ) {
        int count = Math.min(text.length - written, random.nextInt(1 << random.nextInt(20)));
        out.write(text, written, count);
        written += count;
      }
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed.toByteArray()))) {
      assertThat(Arrays.mismatch(in.readAllBytes(), text)).as("first difference").isEqualTo(-1);
    }
    return compressed.size();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 7, 8, 9, 259, 131_071, 131_072, 131_073, 229_376, 300_000})
  void anyLengthOfEqualAndOfRandomBytes(int length) throws IOException {
    byte[] text = new byte[length];
    assertThat(compressedLength(text)).isLessThan(50 + length / 100);
    random.nextBytes(text);
    assertThat(compressedLength(text)).isLessThan(50 + length * 9 / 8);
  }

  @Test
  void matchesOfEveryLength() throws IOException {
    for (int length = 1; length < 300; length++) {
      var _ = compressedLength(repeated(400, length));
    }
  }

  @Test
  void matchesAtTheEdgesOfEveryCodeOfDistances() throws IOException {
    for (int power = 2; power <= 32_768; power *= 2) {
      for (int distance : new int[] {power, power + 1, power * 3 / 2, power * 3 / 2 + 1}) {
        var _ = compressedLength(repeated(distance, 100));
      }
    }
  }

  /// Returns bytes of which the first ones come again at a distance. Zeros are between them, which
  /// make the compressor forget nothing.
  private byte[] repeated(int distance, int length) {
    byte[] text = new byte[distance + length + 10];
    for (int i = 0; i < Math.min(distance, length); i++) {
      text[i] = (byte) random.nextInt(1, 256);
    }
    for (int i = 0; i < length; i++) {
      text[distance + i] = text[i];
    }
    Arrays.fill(text, distance + length, text.length, (byte) 1);
    return text;
  }

  @Test
  void metricsShrinkToLessThanATenth() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int series = 0; series < 200; series++) {
      for (int bucket = 0; bucket < 24; bucket++) {
        text.append("apiserver_request_duration_seconds_bucket{component=\"apiserver\",group=\"\",")
            .append("resource=\"things" + series + "\",scope=\"namespace\",verb=\"LIST\",")
            .append("le=\"" + bucket + ".0\"} " + series * bucket + "\n");
      }
    }
    assertThat(compressedLength(text.toString().getBytes(StandardCharsets.UTF_8)))
        .isLessThan(text.length() / 10);
  }
}
