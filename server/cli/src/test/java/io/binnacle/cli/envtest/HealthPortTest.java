package io.binnacle.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ReservedPorts;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthPortTest {
  @Test
  void aRequestThatIsTooLongIsDropped() throws Exception {
    URI url = URI.create("http://127.0.0.1:" + ReservedPorts.next());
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
