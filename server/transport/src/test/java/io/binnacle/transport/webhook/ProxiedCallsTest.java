package io.binnacle.transport.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.transport.outbound.CertificateObserver;
import io.binnacle.transport.outbound.HttpProxies;
import io.binnacle.transport.tls.TestServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxiedCallsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final TestWebhook.Handler OK = TestWebhook.answering(200, "", "{}");

  /// The header for the user `jane` with the password `p@ss+`.
  private static final String CREDENTIALS = "Proxy-Authorization: Basic amFuZTpwQHNzKw==";

  private static HttpProxies through(String scheme, TestWebhook proxy) {
    String url = scheme + "://jane:p%40ss+@" + proxy.address();
    return new HttpProxies(Map.of("HTTPS_PROXY", url, "HTTP_PROXY", url));
  }

  private static void callService(HttpProxies proxies, String caBundle) throws WebhookException {
    ServiceResolver unused =
        (_, _, _) -> {
          throw new WebhookException("the proxy resolves the name");
        };
    WebhookClient client =
        new WebhookClient(unused, WebhookUsers.none(), CertificateObserver.NONE, proxies);
    ObjectValue config =
        ObjectValue.of("caBundle", Value.of(caBundle))
            .withAt(Value.of("team"), "service", "namespace")
            .withAt(Value.of("hooks"), "service", "name");
    WebhookClient.post(client.endpoint(config), new byte[] {'1'}, Deadline.after(TIMEOUT));
  }

  private static TestWebhook.Handler tunnelTo(TestWebhook server) {
    return (_, client) -> {
      try (Socket backend = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
        client.getOutputStream().write("HTTP/1.0 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        Thread.ofVirtual().start(() -> copy(backend, client));
        copy(client, backend);
      }
      return false;
    };
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  @Test
  void tunnelsTlsAndShowsTheCredentialsOnlyToTheProxy() throws Exception {
    TestServerTls tls = TestServerTls.create(Clock.systemUTC(), List.of("hooks.team.svc"));
    try (TestWebhook server = TestWebhook.start(tls, OK);
        TestWebhook proxy = TestWebhook.startPlain(tunnelTo(server))) {
      callService(through("http", proxy), tls.caBundle());

      assertThat(proxy.received.remove().head())
          .startsWith("CONNECT hooks.team.svc:443 HTTP/1.1")
          .contains(CREDENTIALS);
      assertThat(server.received.remove().head()).startsWith("POST / ").doesNotContain("Proxy");
    }
  }

  @Test
  void sendsPlainRequestsToTheProxyWithTheirWholeUrl() throws Exception {
    try (TestWebhook proxy = TestWebhook.startPlain(OK)) {
      var _ =
          HttpJsonClient.of(ClientTlsSettings.DEFAULT, through("http", proxy))
              .post("http://extender.invalid:8888/filter", ObjectValue.empty(), TIMEOUT);

      assertThat(proxy.received.remove().head())
          .startsWith("POST http://extender.invalid:8888/filter HTTP/1.1")
          .contains(CREDENTIALS);
    }
  }

  @Test
  void errorsOmitTheCredentials() throws Exception {
    try (TestWebhook proxy = TestWebhook.startPlain(TestWebhook.answering(407, "", ""))) {
      assertThatThrownBy(() -> callService(through("http", proxy), ""))
          .as("the proxy's reason phrase")
          .hasMessage("Post \"https://hooks.team.svc:443/\": X");
      assertThatThrownBy(() -> callService(through("socks5", proxy), ""))
          .hasMessage(
              "Post \"https://hooks.team.svc:443/\": proxyconnect tcp: the proxy scheme \"socks5\""
                  + " is not supported; use an http:// URL");
    }
  }
}
