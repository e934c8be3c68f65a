package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.tls.ClientTls.Credentials;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.RawServerCertificate;
import io.binnacle.tls.TestServerTls;
import io.binnacle.tls.TlsClient;
import io.binnacle.x509.PemBlock;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Calls webhooks with the certificates of `certificates.json`, in which `record-certificates.py`
/// has recorded kube-apiserver's results.
class RecordedCertificatesTest {
  private static final ObjectValue TABLE = readTable();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final TestWebhook.Handler OK = TestWebhook.answering(200, "", "{}");

  private static ObjectValue readTable() {
    try (InputStream in = RecordedCertificatesTest.class.getResourceAsStream("certificates.json")) {
      return JsonReader.readStored(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  static List<String> names() {
    return TABLE.objects("cases").stream().map(row -> text(row, "name")).toList();
  }

  private static ObjectValue row(String name) {
    return TABLE.objects("cases").get(names().indexOf(name));
  }

  private static String text(ObjectValue row, String field) {
    return row.text(field).orElseThrow();
  }

  private static List<byte[]> certificates(ObjectValue row, String field) {
    return row.texts(field).stream().map(Base64.getDecoder()::decode).toList();
  }

  private static TestServerTls serverTls(ObjectValue row) throws Exception {
    String kind = text(row, "key");
    byte[] key = Base64.getDecoder().decode(TABLE.text("keys", kind).orElseThrow());
    return serverTls(
        row, KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(key)));
  }

  private static TestServerTls serverTls(ObjectValue row, PrivateKey key) throws Exception {
    ObjectValue withSameKey =
        TABLE.objects("cases").stream()
            .filter(other -> text(other, "key").equals(text(row, "key")))
            .findFirst()
            .orElseThrow();
    String bundle =
        certificates(row, "bundle").stream()
            .map(der -> PemBlock.encode(PemBlock.CERTIFICATE, der))
            .collect(Collectors.joining());
    return new TestServerTls(
        RawServerCertificate.context(
            certificates(row, "chain"), certificates(withSameKey, "chain").getFirst(), key),
        Base64.getEncoder().encodeToString(bundle.getBytes(StandardCharsets.US_ASCII)));
  }

  /// Returns the error in the form of the table; an empty string for none.
  private static String call(TestWebhook webhook, String host) {
    String url = "https://" + host + ":" + webhook.port() + "/";
    WebhookClient client =
        new WebhookClient((_, _, port) -> InetSocketAddress.createUnresolved(host, port));
    try {
      WebhookClient.post(
          client.endpoint(webhook.clientConfig().with("url", Value.of(url))),
          new byte[] {'1'},
          Deadline.after(TIMEOUT));
      return "";
    } catch (WebhookException e) {
      return String.valueOf(e.getMessage())
          .replace("Post \"" + url + "\": ", "")
          .replaceFirst("current time \\S+", "current time NOW");
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  void acceptsAndRejectsWhatKubeApiserverDoes(String name) throws Exception {
    ObjectValue row = row(name);
    Queue<String> indicated = new ConcurrentLinkedQueue<>();
    TestWebhook.Handler handler =
        (request, client) -> {
          indicated.add(
              ((ExtendedSSLSession) ((SSLSocket) client).getSession())
                  .getRequestedServerNames().stream()
                      .map(sni -> new String(sni.getEncoded(), StandardCharsets.US_ASCII))
                      .collect(Collectors.joining()));
          return OK.answer(request, client);
        };
    try (TestWebhook webhook = TestWebhook.start(serverTls(row), handler)) {
      assertThat(call(webhook, text(row, "host"))).as(name).isEqualTo(text(row, "error"));
    }
    assertThat(List.copyOf(indicated))
        .isEqualTo(text(row, "error").isEmpty() ? List.of(text(row, "sni")) : List.of());
  }

  @Test
  void rejectsAServerThatHasATrustedCertificateButNotItsKey() throws Exception {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
    keys.initialize(256);
    TestServerTls impostor = serverTls(row("cert-manager-ec"), keys.generateKeyPair().getPrivate());
    try (TestWebhook webhook = TestWebhook.start(impostor, OK)) {
      assertThat(call(webhook, "localhost")).contains("decrypt_error");
      assertThat(webhook.received).isEmpty();
    }
  }

  @Test
  void skippingVerificationAcceptsAnEmptySubjectAndRemembersTheServer() throws Exception {
    try (TestWebhook server =
        TestWebhook.start(
            serverTls(row("no-subject-expired")),
            TestWebhook.answering(200, "Connection: close\r\n", "[]"))) {
      var client = HttpJsonClient.of(new ClientTlsSettings("", "", "", "", /* insecure= */ true));
      for (int i = 0; i < 2; i++) {
        assertThat(client.get("https://" + server.address(), "", TIMEOUT).body().utf8())
            .isEqualTo("[]");
      }
      assertThat(server.connections()).as("one more than the calls").isEqualTo(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"TLSv1.3, cert-manager-ec", "TLSv1.2, cert-manager-ec", "TLSv1.2, cert-manager-rsa"})
  void presentsTheClientCertificateToAServerWithoutASubject(
      String protocol, String name, @TempDir Path directory) throws Exception {
    Credentials credentials = FrontProxyTls.open(directory, Clock.systemUTC()).credentials();
    TlsClient client = TlsClient.unverified(Optional.of(credentials));
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (SSLServerSocket server =
        (SSLServerSocket)
            serverTls(row(name))
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 2, loopback)) {
      server.setEnabledProtocols(new String[] {protocol});
      server.setNeedClientAuth(true);
      int port = server.getLocalPort();
      var _ = acceptClient(server);
      try (Socket tcp = new Socket(loopback, port)) {
        assertThatThrownBy(() -> client.handshake(tcp, "localhost", port))
            .matches(failure -> TlsClient.needsNewConnection((IOException) failure));
      }
      FutureTask<String> peer = acceptClient(server);
      try (Socket tcp = new Socket(loopback, port)) {
        client.handshake(tcp, "localhost", port);
        assertThat(peer.get(1, TimeUnit.MINUTES)).isEqualTo("CN=front-proxy-client");
      }
    }
  }

  private static FutureTask<String> acceptClient(SSLServerSocket server) {
    FutureTask<String> peer =
        new FutureTask<>(
            () -> {
              try (SSLSocket accepted = (SSLSocket) server.accept()) {
                accepted.startHandshake();
                return accepted.getSession().getPeerPrincipal().getName();
              }
            });
    Thread.ofVirtual().start(peer);
    return peer;
  }
}
