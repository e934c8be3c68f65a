package io.binnacle.controllers.hollownode.kubelet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.Adler32;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;

class SpdyHeadersTest {
  @Test
  void theDictionaryHasTheIdThatClientsSend() {
    Adler32 id = new Adler32();
    id.update(SpdyHeaders.dictionary());
    assertThat(id.getValue()).isEqualTo(0xe3c6a7c2L);
  }

  @Test
  void decodesABlock() throws IOException {
    assertThat(decode("\0\0\0\1" + "\0\0\0\4port" + "\0\0\0\2" + "80"))
        .isEqualTo(Map.of("port", "80"));
  }

  @Test
  void rejectsABlockThatExpandsBeyondTheLimit() {
    assertThatThrownBy(() -> decode("\0\0\0\1" + "\0\0\0\4port" + "\0\1\0\0" + "8".repeat(1 << 16)))
        .hasMessageContaining("too large");
  }

  private static Map<String, String> decode(String block) throws IOException {
    try (Deflater client = new Deflater();
        SpdyHeaders headers = new SpdyHeaders()) {
      client.setDictionary(SpdyHeaders.dictionary());
      client.setInput(block.getBytes(StandardCharsets.US_ASCII));
      byte[] compressed = new byte[SpdyHeaders.MAX_BYTES];
      return headers.decode(
          Arrays.copyOf(
              compressed, client.deflate(compressed, 0, compressed.length, Deflater.SYNC_FLUSH)));
    }
  }
}
