package io.binnacle.clients.webhook;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HttpJsonClientTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static JsonClient.Response post(ClientTlsSettings tls, String url) throws SpiException {
    return HttpJsonClient.of(tls).post(url, ObjectValue.empty(), TIMEOUT);
  }

  @Test
  void verifiesServerUnlessInsecure() throws Exception {
    String ca =
        new String(
            Base64.getDecoder().decode(TestWebhook.tls().caBundle()), StandardCharsets.UTF_8);
    try (TestWebhook server = TestWebhook.start(TestWebhook.answering(200, "", "[]"))) {
      String url = "https://" + server.address() + "/filter";
      assertThat(post(new ClientTlsSettings(ca, "", "", "", false), url).body().utf8())
          .isEqualTo("[]");
      assertThat(post(new ClientTlsSettings("", "", "", "other", true), url).status())
          .isEqualTo(200);
      assertThatThrownBy(() -> post(new ClientTlsSettings(ca, "", "", "other", false), url))
          .hasMessageContaining("x509");
      assertThatThrownBy(() -> post(ClientTlsSettings.DEFAULT, url)).hasMessageContaining("x509");
    }
  }

  @Test
  void followsNoRedirectAndLimitsTheResponse() throws Exception {
    try (TestWebhook server =
        TestWebhook.startPlain(TestWebhook.answering(307, "Location: /other\r\n", ""))) {
      assertThat(post(ClientTlsSettings.DEFAULT, "http://" + server.address()).status())
          .isEqualTo(307);
      assertThat(server.received).hasSize(1);
      assertThatThrownBy(() -> post(ClientTlsSettings.DEFAULT, "ftp://" + server.address()))
          .hasMessageContaining("unsupported protocol scheme \"ftp\"");
    }
    try (TestWebhook server =
        TestWebhook.startPlain(TestWebhook.answering(200, "", " ".repeat(17 << 20)))) {
      assertThatThrownBy(() -> post(ClientTlsSettings.DEFAULT, "http://" + server.address()))
          .isInstanceOf(SpiException.class);
    }
  }

  @Test
  void getFollowsRedirectsButKeepsTheTokenAndTheScheme() throws Exception {
    JsonClient client = HttpJsonClient.of(ClientTlsSettings.DEFAULT);
    try (TestWebhook loop =
            TestWebhook.startPlain(TestWebhook.answering(307, "Location: /again\r\n", ""));
        TestWebhook last =
            TestWebhook.startPlain(
                TestWebhook.answering(
                    302, "Location: https://" + loop.address() + "\r\n", "last"));
        TestWebhook first =
            TestWebhook.startPlain(
                TestWebhook.answering(301, "Location: http://" + last.address() + "\r\n", ""))) {
      assertThat(client.get("http://" + first.address(), "secret", TIMEOUT).body().utf8())
          .isEqualTo("last");
      assertThat(first.received.remove().head()).startsWith("GET / ").contains("Bearer secret");
      assertThat(last.received.remove().head()).doesNotContain("secret");
      assertThatThrownBy(() -> client.get("http://" + loop.address(), "", TIMEOUT))
          .hasMessageEndingWith("stopped after 10 redirects");
    }
  }

  @Test
  void closesTheConnectionToAServerThatHangsInTheHandshake() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      JsonClient client = HttpJsonClient.of(ClientTlsSettings.DEFAULT);
      String url = "https://127.0.0.1:" + server.getLocalPort() + "/keys";

      assertThatThrownBy(() -> client.get(url, "", Duration.ofMillis(200)))
          .hasMessageEndingWith("context deadline exceeded");

      try (Socket connection = server.accept()) {
        connection.setSoTimeout(60_000);
        assertThatCode(connection.getInputStream()::readAllBytes).doesNotThrowAnyException();
      }
    }
  }

  @Test
  void aCallEndsAtItsTimeoutOrWhenItsThreadIsInterrupted() throws Exception {
    try (TestWebhook silent = TestWebhook.startPlain((_, _) -> true)) {
      String url = "http://" + silent.address();
      JsonClient client = HttpJsonClient.of(ClientTlsSettings.DEFAULT);
      FutureTask<JsonClient.Response> call =
          new FutureTask<>(() -> client.post(url, ObjectValue.empty(), Duration.ofDays(1)));
      Thread thread = Thread.ofVirtual().start(call);
      eventually(() -> !silent.received.isEmpty());
      thread.interrupt();
      assertThatThrownBy(() -> call.get(1, TimeUnit.MINUTES))
          .hasCauseInstanceOf(SpiException.class);

      assertThatThrownBy(() -> client.post(url, ObjectValue.empty(), Duration.ofMillis(20)))
          .hasMessageContaining("context deadline exceeded");
    }
  }
}
