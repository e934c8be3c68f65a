package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.clients.webhook.TestWebhook.Handler;
import io.binnacle.kernel.time.ShortTimeout;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import io.binnacle.tls.TestServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.FULL)
@Timeout(60)
class WebhookClientTest {
  private static final ObjectValue REVIEW =
      ObjectValue.of("apiVersion", Value.of("example.com/v1")).with("kind", Value.of("Review"));
  private static final Handler ECHO =
      (request, client) -> {
        TestWebhook.write(client, 200, "", request.body());
        return true;
      };

  private final WebhookClient client =
      new WebhookClient(
          (_, name, _) -> {
            throw new WebhookException("service \"" + name + "\" not found");
          });

  private ObjectValue call(ObjectValue clientConfig) throws WebhookException {
    return client.call(clientConfig, REVIEW, soon());
  }

  private static Deadline soon() {
    // More than a call may take, so that its `timeout` does not depend on how soon it begins.
    return Deadline.after(Duration.ofSeconds(50));
  }

  @Test
  void oneConnectionServesManyCalls() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(ECHO)) {
      for (int i = 0; i < 3; i++) {
        assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
      }
      assertThat(webhook.connections()).isEqualTo(1);
      assertThat(webhook.received.element().head())
          .isEqualTo(
              String.join(
                  "\r\n",
                  "POST /convert?timeout=30s HTTP/1.1",
                  "Host: " + webhook.address(),
                  "User-Agent: kube-apiserver-admission",
                  "Accept: application/json, */*",
                  "Content-Type: application/json",
                  "Content-Length: " + JsonWriter.write(REVIEW).length,
                  "",
                  ""));
    }
  }

  @Test
  void aConnectionThatTheWebhookClosedWhileIdleIsReplaced() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(ECHO)) {
      assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
      webhook.hangUp();
      assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
      assertThat(webhook.connections()).isEqualTo(2);
    }
  }

  @Test
  void retriesRequestWhenReusedConnectionCloses() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    Handler closingAtTheSecond =
        (request, socket) -> requests.incrementAndGet() != 2 && ECHO.answer(request, socket);
    try (TestWebhook webhook = TestWebhook.start(closingAtTheSecond)) {
      assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
      assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
      assertThat(requests).hasValue(3);
    }
  }

  @Test
  void aResponseWithTwoLengthsIsRejected() throws Exception {
    try (TestWebhook webhook =
        TestWebhook.start(TestWebhook.answering(200, "Content-Length: 2\r\n", "{}{}"))) {
      assertThatThrownBy(() -> call(webhook.clientConfig()))
          .hasMessageContaining("message cannot contain multiple Content-Length headers");
    }
  }

  @Test
  void honorsRetryAfter() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    Handler busyAtFirst =
        (request, socket) -> {
          if (requests.incrementAndGet() > 1) {
            return ECHO.answer(request, socket);
          }
          TestWebhook.write(socket, 429, "Retry-After: 1\r\n", "");
          return true;
        };
    try (TestWebhook webhook = TestWebhook.start(busyAtFirst)) {
      long start = System.nanoTime();
      assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(990));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''              | Post \"https://ADDRESS/convert?timeout=TIMEOUT\":",
        "HTTP/1.1 200 OK | Post \"https://ADDRESS/convert?timeout=TIMEOUT\":",
        "HTTP/1.1 200 OK;Content-Length: 9;;{ | unexpected error when reading response body. "
            + "Please retry. Original error:"
      })
  void timesOutWhenWebhookHangs(String beginning, String error) throws Exception {
    ShortTimeout.retryUntil(
        "the call fails with " + error,
        Duration.ofMillis(900),
        time -> {
          try (TestWebhook webhook = TestWebhook.start(hangingAtTheSecondRequest(beginning))) {
            // The next call needs no handshake, which may take longer than it has.
            assertThat(call(webhook.clientConfig())).isEqualTo(REVIEW);
            // After a stall, the error names an earlier step or a shorter timeout.
            String expected =
                error.replace("ADDRESS", webhook.address()).replace("TIMEOUT", roundedUp(time));
            return timeoutError(webhook.clientConfig(), REVIEW, time)
                .equals(expected + " context deadline exceeded");
          }
        });
  }

  private static Handler hangingAtTheSecondRequest(String beginning) {
    AtomicInteger requests = new AtomicInteger();
    return (request, socket) -> {
      if (requests.incrementAndGet() == 1) {
        return ECHO.answer(request, socket);
      }
      String text = beginning.replace(";", "\r\n");
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().read() >= 0;
    };
  }

  private static String roundedUp(Duration time) {
    return Math.ceilDiv(time.toMillis(), 1000) + "s";
  }

  /// Makes a call that must fail at its deadline, and returns the error message.
  private String timeoutError(ObjectValue config, ObjectValue review, Duration time)
      throws WebhookException {
    WebhookClient.Endpoint endpoint = client.endpoint(config);
    Deadline deadline = Deadline.after(time);
    Throwable error =
        catchThrowable(() -> WebhookClient.call(endpoint, review, List.of(), deadline));
    assertThat(error).hasMessageEndingWith(" context deadline exceeded");
    assertThat(deadline.passed()).as("the deadline has passed").isTrue();
    return String.valueOf(error.getMessage());
  }

  @Test
  void timesOutWhenWebhookDoesNotRead() throws Exception {
    ObjectValue large = REVIEW.with("text", Value.of("x".repeat(32 << 20)));
    try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      ObjectValue config =
          ObjectValue.of("url", Value.of("https://127.0.0.1:" + server.getLocalPort()));
      ShortTimeout.retryUntil(
          "the error names the timeout",
          Duration.ofMillis(500),
          time ->
              timeoutError(config, large, time)
                  .endsWith("/?timeout=" + roundedUp(time) + "\": context deadline exceeded"));
    }
    ShortTimeout.retryUntil(
        "the TLS handshake completes before the deadline",
        Duration.ofSeconds(3),
        time -> timesOutAfterTheHandshake(large, time));
  }

  private boolean timesOutAfterTheHandshake(ObjectValue review, Duration time) throws Exception {
    CompletableFuture<Socket> accepted = new CompletableFuture<>();
    try (SSLServerSocket server =
        (SSLServerSocket)
            TestWebhook.tls()
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> acceptWithoutReading(server, accepted));
      ObjectValue config =
          ObjectValue.of("url", Value.of("https://127.0.0.1:" + server.getLocalPort()))
              .with("caBundle", Value.of(TestWebhook.tls().caBundle()));
      timeoutError(config, review, time);
    }
    try {
      accepted.get(60, TimeUnit.SECONDS).close();
      return true;
    } catch (ExecutionException noHandshake) {
      return false;
    }
  }

  private static void acceptWithoutReading(
      SSLServerSocket server, CompletableFuture<Socket> accepted) {
    try {
      SSLSocket socket = (SSLSocket) server.accept();
      socket.startHandshake();
      accepted.complete(socket);
    } catch (IOException e) {
      accepted.completeExceptionally(e);
    }
  }

  @Test
  void aResponseThatIsMuchLongerThanTheRequestIsRejected() throws Exception {
    String long4Mib = JsonWriter.text(REVIEW.with("text", Value.of("x".repeat(4 << 20))));
    try (TestWebhook webhook = TestWebhook.start(TestWebhook.answering(200, "", long4Mib))) {
      assertThatThrownBy(() -> call(webhook.clientConfig()))
          .hasMessageMatching(".*: the body has more than 31\\d{5} bytes");
    }
  }

  @Test
  void redirectsAreNotFollowed() throws Exception {
    try (TestWebhook other = TestWebhook.start(ECHO);
        TestWebhook webhook =
            TestWebhook.start(
                TestWebhook.answering(307, "Location: https://" + other.address() + "/\r\n", ""))) {
      assertThatThrownBy(() -> call(webhook.clientConfig()))
          .hasMessage(
              "the server responded with the status code 307 but did not return more information");
      assertThat(other.connections()).isEqualTo(0);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 2", "false, 0"})
  void theFeatureGateDistributesCallsAmongEndpoints(boolean isEnabled, int callsOfSecond)
      throws Exception {
    TestServerTls tls = TestServerTls.create(Clock.systemUTC(), List.of("hooks.team.svc"));
    try (TestWebhook first = TestWebhook.start(tls, ECHO);
        TestWebhook second = TestWebhook.start(tls, ECHO)) {
      AtomicInteger lookups = new AtomicInteger();
      WebhookClient balancing =
          new WebhookClient(
                  (_, _, _) ->
                      InetSocketAddress.createUnresolved(
                          "127.0.0.1",
                          (lookups.getAndIncrement() % 2 == 0 ? first : second).port()))
              .in(
                  KubernetesRelease.of("1.37")
                      .with(FeatureGate.WEBHOOK_ROUND_TRIP_LOAD_BALANCING, isEnabled));
      ObjectValue service =
          ObjectValue.of("namespace", Value.of("team")).with("name", Value.of("hooks"));
      ObjectValue config =
          ObjectValue.of("caBundle", Value.of(tls.caBundle())).with("service", service);
      for (int i = 0; i < 4; i++) {
        assertThat(balancing.call(config, REVIEW, soon())).isEqualTo(REVIEW);
      }
      assertThat(second.received).hasSize(callsOfSecond);
      assertThat(first.connections()).isEqualTo(1);
    }
  }

  @Test
  void aServiceIsReachedAtItsEndpointAndVerifiedByItsName() throws Exception {
    TestServerTls tls = TestServerTls.create(Clock.systemUTC(), List.of("hooks.team.svc"));
    try (TestWebhook webhook = TestWebhook.start(tls, ECHO)) {
      WebhookClient withServices =
          new WebhookClient(
              (namespace, name, port) -> {
                assertThat(namespace + "/" + name + ":" + port).isEqualTo("team/hooks:443");
                return InetSocketAddress.createUnresolved("127.0.0.1", webhook.port());
              });
      ObjectValue service =
          ObjectValue.of("namespace", Value.of("team")).with("name", Value.of("hooks"));
      ObjectValue config =
          ObjectValue.of("caBundle", Value.of(tls.caBundle()))
              .with("service", service.with("path", Value.of("/a/b/")));
      assertThat(withServices.call(config, REVIEW, soon())).isEqualTo(REVIEW);
      assertThat(webhook.received.element().head())
          .startsWith("POST /a/b?timeout=30s HTTP/1.1\r\nHost: hooks.team.svc:443\r\n");
      assertThatThrownBy(() -> call(config))
          .hasMessage(
              "Post \"https://hooks.team.svc:443/a/b?timeout=30s\": service \"hooks\" not found");
      ObjectValue other = config.withAt(Value.of("other"), "service", "name");
      assertThatThrownBy(
              () ->
                  new WebhookClient(
                          (_, _, _) ->
                              InetSocketAddress.createUnresolved("127.0.0.1", webhook.port()))
                      .call(other, REVIEW, soon()))
          .hasMessage(
              "Post \"https://other.team.svc:443/a/b?timeout=30s\": tls: failed to verify"
                  + " certificate: x509: certificate is valid for hooks.team.svc, not"
                  + " other.team.svc");
    }
  }

  /// The errors and what is reported are those of kube-apiserver with such certificates.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hooks.team.svc | ''             | SHA256       | true  | missing-san   | certificate relies on legacy Common Name field, use SANs instead
          hooks.team.svc | ''             | SHA256       | false | missing-san   | certificate relies on legacy Common Name field, use SANs instead
          other          | ''             | SHA256       | true  | ''            | certificate is not valid for any names, but wanted to match hooks.team.svc
          hooks.team.svc | 127.0.0.1      | SHA256       | true  | ''            | certificate is not valid for any names, but wanted to match hooks.team.svc
          w              | hooks.team.svc | SHA1         | true  | insecure-sha1 | certificate signed by unknown authority (possibly because of "x509: cannot verify signature: insecure algorithm ECDSA-SHA1" while trying to verify candidate authority certificate "webhooks")
          w              | hooks.team.svc | trusted SHA1 | true  | insecure-sha1 | ''
          w              | hooks.team.svc | SHA256 SHA1  | true  | insecure-sha1 | ''
          w              | hooks.team.svc | SHA256       | true  | ''            | ''
          """)
  void rejectsAndReportsCertificatesThatGoRejects(
      String commonName, String name, String hashes, boolean isTrusted, String defect, String error)
      throws Exception {
    TestServerTls tls = TestServerTls.withDefects(commonName, name, hashes);
    List<String> reported = new ArrayList<>();
    try (TestWebhook webhook = TestWebhook.start(tls, ECHO)) {
      WebhookClient observed =
          new WebhookClient(
              (_, _, _) -> InetSocketAddress.createUnresolved("127.0.0.1", webhook.port()),
              WebhookUsers.none(),
              (found, host) -> reported.add(found.id() + "/" + host));
      ObjectValue config =
          ObjectValue.of("caBundle", Value.of((isTrusted ? tls : TestWebhook.tls()).caBundle()))
              .withAt(Value.of("team"), "service", "namespace")
              .withAt(Value.of("hooks"), "service", "name");
      for (int i = 0; i < 2; i++) {
        if (error.isEmpty()) {
          assertThat(observed.call(config, REVIEW, soon())).isEqualTo(REVIEW);
        } else {
          assertThatThrownBy(() -> observed.call(config, REVIEW, soon()))
              .hasMessageEndingWith("tls: failed to verify certificate: x509: " + error);
        }
      }
    }
    assertThat(reported)
        .isEqualTo(Collections.nCopies(defect.isEmpty() ? 0 : 2, defect + "/hooks.team.svc"));
  }

  @Test
  void trustsOnlyRuntimeCasWithoutBundle() throws Exception {
    try (TestWebhook webhook = TestWebhook.start(ECHO)) {
      String blank = Base64.getEncoder().encodeToString(" \n".getBytes(StandardCharsets.US_ASCII));
      for (String bundle : List.of("", blank)) {
        assertThatThrownBy(() -> call(webhook.clientConfig().with("caBundle", Value.of(bundle))))
            .hasMessageEndingWith("x509: certificate signed by unknown authority");
      }
      assertThatThrownBy(() -> call(webhook.clientConfig().with("caBundle", Value.of("eA=="))))
          .hasMessage("unable to load root certificates: unable to parse bytes as PEM block");
      assertThat(webhook.received).isEmpty();
    }
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    try (Socket bound = new Socket()) {
      bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String address = "127.0.0.1:" + bound.getLocalPort();
      assertThatThrownBy(
              () -> call(ObjectValue.of("url", Value.of("https://" + address + "/a%20b//c"))))
          .hasMessage(
              "Post \"https://"
                  + address
                  + "/a%20b/c?timeout=30s\": dial tcp "
                  + address
                  + ": connect: connection refused");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                      | webhook configuration must have either service or URL",
        "https://127.0.0.1:65536 | dial tcp: address 65536: invalid port",
        "https://%zz             | 'Unparsable URL: parse \"https://%zz\": invalid URL escape"
            + " \"%zz\"'"
      })
  void aConfigurationNeedsAUrlOrAService(String url, String error) {
    assertThatThrownBy(() -> call(ObjectValue.of("url", Value.of(url)))).hasMessage(error);
  }
}
