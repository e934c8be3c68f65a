package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.http.HttpProxies;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.tls.TestListener;
import io.binnacle.tls.TestServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Test;

class ProxiedCallsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final TestWebhook.Handler OK = TestWebhook.answering(200, "", "{}");

  /// The header for the user `jane` with the password `p@ss+`.
  private static final String CREDENTIALS = "Proxy-Authorization: Basic amFuZTpwQHNzKw==";

  private static HttpProxies through(String scheme, TestWebhook proxy) {
    return through(scheme, proxy.port());
  }

  private static HttpProxies through(String scheme, int port) {
    String url = scheme + "://jane:p%40ss+@127.0.0.1:" + port;
    return new HttpProxies(Map.of("HTTPS_PROXY", url, "HTTP_PROXY", url));
  }

  private static void callService(HttpProxies proxies, String caBundle) throws WebhookException {
    ServiceResolver unused =
        (_, _, _) -> {
          throw new WebhookException("the proxy resolves the name");
        };
    WebhookClient client =
        new WebhookClient(
            unused,
            WebhookUsers.none(),
            CertificateObserver.NONE,
            proxies,
            Dialer.DIRECT,
            /* balancesCalls= */ false);
    ObjectValue config =
        ObjectValue.of("caBundle", Value.of(caBundle))
            .withAt(Value.of("team"), "service", "namespace")
            .withAt(Value.of("hooks"), "service", "name");
    WebhookClient.post(client.endpoint(config), new byte[] {'1'}, Deadline.after(TIMEOUT));
  }

  static TestWebhook.Handler tunnelTo(TestWebhook server) {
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
  void verifiesHttpsProxyWithWebhookCa() throws Exception {
    TestServerTls tls =
        TestServerTls.create(Clock.systemUTC(), List.of("hooks.team.svc", "127.0.0.1"));
    try (TestWebhook server = TestWebhook.start(tls, OK);
        TestWebhook proxy = TestWebhook.start(tls, tunnelTo(server));
        TestWebhook untrusted = TestWebhook.start(tunnelTo(server))) {
      callService(through("https", proxy), tls.caBundle());

      assertThat(proxy.received.remove().head())
          .startsWith("CONNECT hooks.team.svc:443 ")
          .contains(CREDENTIALS);
      assertThat(server.received).hasSize(1);
      assertThatThrownBy(() -> callService(through("https", untrusted), tls.caBundle()))
          .hasMessageContaining("proxyconnect tcp: tls: failed to verify certificate");
      assertThat(untrusted.received).isEmpty();
    }
  }

  /// Starts a SOCKS5 proxy that expects the login `jane`, and then `request` in hexadecimal.
  private static TestListener socksProxy(String request, int replyCode, TestWebhook server)
      throws IOException {
    List<List<String>> dialog =
        List.of(
            List.of("05020002", "0502"),
            List.of("01046a616e6505704073732b", "0100"),
            List.of(request, "05%02x00017f0000010050".formatted(replyCode)));
    return new TestListener(
        ServerSocketFactory.getDefault(),
        client -> {
          for (List<String> step : dialog) {
            byte[] expected = HexFormat.of().parseHex(step.getFirst());
            if (!Arrays.equals(client.getInputStream().readNBytes(expected.length), expected)) {
              throw new IOException("expected " + step.getFirst());
            }
            client.getOutputStream().write(HexFormat.of().parseHex(step.getLast()));
          }
          try (Socket backend = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            Thread.ofVirtual().start(() -> copy(backend, client));
            copy(client, backend);
          }
        });
  }

  @Test
  void connectsThroughASocksProxyThatResolvesTheName() throws Exception {
    TestServerTls tls = TestServerTls.create(Clock.systemUTC(), List.of("hooks.team.svc"));
    String request =
        "050100030e"
            + HexFormat.of().formatHex("hooks.team.svc".getBytes(StandardCharsets.UTF_8))
            + "01bb";
    try (TestWebhook server = TestWebhook.start(tls, OK);
        TestListener proxy = socksProxy(request, 0, server);
        TestListener refusing = socksProxy(request, 5, server)) {
      callService(through("socks5", proxy.port()), tls.caBundle());

      assertThat(server.received).hasSize(1);
      assertThatThrownBy(() -> callService(through("socks5", refusing.port()), tls.caBundle()))
          .hasMessageEndingWith("socks connect tcp: connection refused");
    }
  }

  @Test
  void sendsPlainRequestsThroughASocksProxyUnchanged() throws Exception {
    try (TestWebhook server = TestWebhook.startPlain(OK);
        TestListener proxy =
            socksProxy("0501000310657874656e6465722e696e76616c696422b8", 0, server)) {
      HttpJsonClient.of(ClientTlsSettings.DEFAULT, through("socks5", proxy.port()))
          .post("http://extender.invalid:8888/filter", ObjectValue.empty(), TIMEOUT);

      assertThat(server.received.remove().head())
          .startsWith("POST /filter ")
          .doesNotContain("Proxy");
    }
  }

  @Test
  void sendsPlainRequestsToTheProxyWithTheirWholeUrl() throws Exception {
    try (TestWebhook proxy = TestWebhook.startPlain(OK)) {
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
      assertThatThrownBy(() -> callService(through("ftp", proxy), ""))
          .hasMessage(
              "Post \"https://hooks.team.svc:443/\": proxyconnect tcp: the proxy scheme \"ftp\""
                  + " is not supported; use http, https or socks5");
    }
  }
}
