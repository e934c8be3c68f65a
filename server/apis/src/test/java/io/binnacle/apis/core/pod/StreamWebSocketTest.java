package io.binnacle.apis.core.pod;

import static io.binnacle.httpserver.ServedFixture.send;
import static io.binnacle.httpserver.ServedFixture.through;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.httpserver.ServedFixture;
import io.binnacle.httpserver.ServedFixture.Frames;
import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Response;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class StreamWebSocketTest {
  private static final String KEY = "dGhlIHNhbXBsZSBub25jZQ==";
  private static final String CLOSE = "\u0088\u0002\u0003\u00e8";

  private final Frames log = new Frames();

  private Response respond(String key, String version, String protocols) {
    return StreamWebSocket.respond(
        new Headers(
            Map.of(
                "Sec-WebSocket-Key", List.of(key),
                "Sec-WebSocket-Version", List.of(version),
                "Sec-WebSocket-Protocol", protocols.isEmpty() ? List.of() : List.of(protocols))),
        log);
  }

  private static String frame(int firstByte, String payload) {
    return "" + (char) firstByte + (char) payload.length() + payload;
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', 0x82, container is alive",
    "binary.k8s.io, binary.k8s.io, 0x82, container is alive",
    "'x, base64.binary.k8s.io, binary.k8s.io', base64.binary.k8s.io, 0x81, Y29udGFpbmVyIGlzIGFsaXZl"
  })
  void theLogFollowsAnEmptyMessage(String offered, String selected, int type, String message)
      throws Exception {
    log.add("container is alive");
    log.add("");
    Response.Upgrade response = (Response.Upgrade) respond(KEY, "13", offered);
    assertThat(response.headers())
        .contains(new Header("Sec-WebSocket-Accept", "s3pPLMBiTxaQ9kYGzzhZRbK+xOo="))
        .filteredOn(header -> header.name().equals("Sec-WebSocket-Protocol"))
        .extracting(Header::value)
        .isEqualTo(selected.isEmpty() ? List.of() : List.of(selected));
    ByteArrayOutputStream toClient = new ByteArrayOutputStream();
    response.tunnel().copyToClient(toClient);
    assertThat(toClient.toString(StandardCharsets.ISO_8859_1))
        .isEqualTo(frame(type, "") + frame(type, message) + CLOSE);
    assertThat(log.closed).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"'', 13, '', 400", KEY + ", 8, '', 400", KEY + ", 13, v5.channel.k8s.io, 403"})
  void aRejectedHandshakeClosesTheLog(String key, String version, String protocols, int status) {
    assertThat(respond(key, version, protocols).status()).isEqualTo(status);
    assertThat(log.closed).isTrue();
  }

  @Test
  void anUnusedTunnelClosesTheLog() {
    ByteTunnel tunnel = ((Response.Upgrade) respond(KEY, "13", "")).tunnel();
    tunnel.close();
    assertThat(log.closed).isTrue();
  }

  @Test
  void respondsToPingAndCloseWhileTheLogIsSilent(@TempDir Path directory) throws Exception {
    try (ServedFixture served = new ServedFixture(directory, 1024, _ -> respond(KEY, "13", ""));
        Socket socket = served.socket()) {
      send(socket, "GET /x HTTP/1.1\r\nHost: x\r\n");
      send(socket, "Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
      InputStream in = socket.getInputStream();
      assertThat(through(in, "\r\n\r\n" + frame(0x82, ""))).startsWith("HTTP/1.1 101 ");
      send(socket, frame(0x81, "ignored") + frame(0x89, "ping"));
      assertThat(through(in, "ping")).isEqualTo(frame(0x8a, "ping"));
      send(socket, CLOSE);
      assertThat(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)).isEqualTo(CLOSE);
      assertThat(log.closed).isTrue();
    }
  }
}
