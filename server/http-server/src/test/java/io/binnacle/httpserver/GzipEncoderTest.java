package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.TestRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class GzipEncoderTest {
  @Test
  void anySequenceOfPartsIsOneStream() throws IOException {
    Random random = new Random(TestRun.current().seed(GzipEncoderTest.class));
    List<byte[]> parts = Stream.generate(() -> part(random)).limit(12).toList();
    for (int round = 0; round < 30; round++) {
      ByteArrayOutputStream input = new ByteArrayOutputStream();
      ByteArrayOutputStream zipped = new ByteArrayOutputStream();
      GzipEncoder gzip = new GzipEncoder();

      GzipEncoder.begin(zipped);
      for (int count = random.nextInt(5); count > 0; count--) {
        byte[] part = parts.get(random.nextInt(parts.size()));
        input.writeBytes(part);
        switch (random.nextInt(3)) {
          case 0 -> gzip.store(part, zipped);
          case 1 -> gzip.compressShared(part, zipped);
          default -> gzip.compress(out -> writeInPieces(part, out, random), zipped);
        }
      }
      gzip.end(zipped);

      try (var in = new GZIPInputStream(new ByteArrayInputStream(zipped.toByteArray()))) {
        assertThat(in.readAllBytes()).isEqualTo(input.toByteArray());
      }
    }
  }

  /// Returns runs of noise and of repetitions, in sizes around those of the deflater's windows.
  private static byte[] part(Random random) {
    ByteArrayOutputStream part = new ByteArrayOutputStream();
    for (int runs = random.nextInt(5); runs > 0; runs--) {
      byte[] noise = new byte[(1 << random.nextInt(20)) + random.nextInt(-1, 2)];
      random.nextBytes(noise);
      part.writeBytes(
          random.nextBoolean()
              ? noise
              : "name".repeat(noise.length / 4).getBytes(StandardCharsets.UTF_8));
    }
    return part.toByteArray();
  }

  private static void writeInPieces(byte[] part, OutputStream out, Random random)
      throws IOException {
    for (int start = 0; start < part.length; ) {
      int size = Math.min(part.length - start, random.nextInt(1 << random.nextInt(1, 19)));
      out.write(part, start, size);
      start += size;
    }
  }
}
