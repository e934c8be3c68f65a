package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import java.nio.file.Path;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A handler's own limit for a request body, however the client frames the body.
class BodyLimitTest {
  private static final int LIMIT = 10;
  private static final String TOO_LARGE = "<Request entity too large: limit is 10>";
  private static final String CHUNKED = "Transfer-Encoding: chunked\r\n\r\n";

  @TempDir private static Path directory;
  private static ServedFixture served;

  @BeforeAll
  static void start() throws Exception {
    served = new ServedFixture(directory, 1000, BodyLimitTest::respond);
  }

  @AfterAll
  static void stop() {
    served.close();
  }

  private static Response respond(RawRequest request) {
    try {
      return ServedFixture.text("<" + request.body().read(LIMIT).length + " bytes>");
    } catch (ApiException e) {
      return ServedFixture.text("<" + e.getMessage() + ">");
    }
  }

  private static String post(String rest) throws Exception {
    try (SSLSocket client = served.socket()) {
      ServedFixture.send(client, "POST / HTTP/1.1\r\nHost: localhost\r\n" + rest);
      return ServedFixture.through(client.getInputStream(), ">");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Content-Length: 2\r\n", "Content-Length: 99999\r\n"})
  void onlyTheBytesOfAChunkedBodyCount(String length) throws Exception {
    assertThat(post(length + CHUNKED + "a\r\n0123456789\r\n0\r\n\r\n")).endsWith("<10 bytes>");
    assertThat(post(length + CHUNKED + "b\r\n0123456789a\r\n0\r\n\r\n")).endsWith(TOO_LARGE);
    // Reading all of this body would hit the server's own limit instead.
    assertThat(post(length + CHUNKED + "800\r\n" + "x".repeat(0x800) + "\r\n0\r\n\r\n"))
        .endsWith(TOO_LARGE);
  }

  @Test
  void aBodyOfKnownLengthHasTheSameLimit() throws Exception {
    assertThat(post("Content-Length: 10\r\n\r\n0123456789")).endsWith("<10 bytes>");
    assertThat(post("Content-Length: 11\r\n\r\n0123456789a")).endsWith(TOO_LARGE);
  }
}
