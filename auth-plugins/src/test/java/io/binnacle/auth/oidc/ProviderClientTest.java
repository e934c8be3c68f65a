package io.binnacle.auth.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.testing.Tier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class ProviderClientTest {
  @Test
  void closesTheConnectionToAProviderThatHangs() throws Exception {
    try (ServerSocket provider = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      String url = "https://127.0.0.1:" + provider.getLocalPort() + "/keys";

      assertThatThrownBy(() -> new ProviderClient(Optional.empty()).get(url, ""))
          .hasMessageEndingWith("context deadline exceeded");

      try (Socket connection = provider.accept()) {
        connection.setSoTimeout(60_000);
        assertThat(connection.getInputStream().readAllBytes())
            .as("the start of the handshake, and then the end of the stream")
            .isNotEmpty();
      }
    }
  }
}
