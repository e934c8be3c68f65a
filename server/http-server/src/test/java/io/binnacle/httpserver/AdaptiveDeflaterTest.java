package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.zip.Inflater;
import java.util.zip.InflaterOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdaptiveDeflaterTest {
  private static final byte[] JSON =
      "{\"name\":\"web\",\"image\":\"web:1\",\"ports\":[{\"containerPort\":80}]},"
          .repeat(20_000)
          .getBytes(StandardCharsets.UTF_8);

  /// The last size ends the input exactly with a window.
  @ParameterizedTest
  @ValueSource(ints = {0, 999, 3_000_000, 3 << 10})
  void mixedDataIsRestoredAndRepetitionsAreStillFound(int randomBytes) throws Exception {
    byte[] random = new byte[randomBytes];
    new Random(randomBytes).nextBytes(random);
    byte[] base64 = Base64.getEncoder().encode(random);
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    ByteArrayOutputStream restored = new ByteArrayOutputStream();

    try (AdaptiveDeflater compressor = new AdaptiveDeflater(compressed);
        Inflater inflater = new Inflater(/* nowrap= */ true)) {
      for (byte[] part : List.of(base64, JSON, base64)) {
        input.writeBytes(part);
        compressor.write(part, 0, part.length);
        compressor.flush();
      }
      try (OutputStream out = new InflaterOutputStream(restored, inflater)) {
        compressed.writeTo(out);
      }
    }

    assertThat(restored.toByteArray()).isEqualTo(input.toByteArray());
    // The Base64 is stored, and so is at most one window of the JSON.
    assertThat(compressed.size())
        .isBetween(2 * base64.length * 9 / 10 - (128 << 10), 2 * base64.length + JSON.length / 4);
  }
}
