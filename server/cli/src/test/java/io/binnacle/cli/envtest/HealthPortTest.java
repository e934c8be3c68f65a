package io.binnacle.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthPortTest {
  @Test
  void aRequestThatIsTooLongIsDropped() throws Exception {
    URI url;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      url = URI.create("http://127.0.0.1:" + free.getLocalPort());
    }
    try (HealthPort port = HealthPort.open(List.of(url), HealthPort.STORE_PATH, "name");
        Socket client = new Socket(url.getHost(), url.getPort())) {
      port.start();
      String request = "GET /health HTTP/1.1\r\nLong: ";
      String padding = "x".repeat(HealthPort.MAX_MESSAGE_BYTES - request.length());
      client.getOutputStream().write((request + padding).getBytes(StandardCharsets.US_ASCII));
      client.shutdownOutput();
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      assertThat(HealthPort.findLocation(url, HealthPort.STORE_PATH)).contains("name");
    }
  }
}
