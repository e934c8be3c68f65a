package io.binnacle.servertests.webhook;

import static io.binnacle.servertests.webhook.WebhookedServer.CONFIGMAPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.servertests.webhook.WebhookedServer.Answer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import io.binnacle.tls.TestListener;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Webhooks that do not work harm the requests that need them, and no others.
@Timeout(120)
@Tag(Tier.FULL)
class BrokenWebhooksTest {
  private static final TestWebhooks.Answer ALLOW = TestWebhooks.response("{\"allowed\": true}");
  private static final String FAILED =
      "Internal error occurred: failed calling webhook \"%s.example.com\": failed to call webhook:"
          + " ";

  @TempDir private static Path directory;
  private static TestWebhooks webhooks;
  private static WebhookedServer server;

  @BeforeAll
  static void start() throws Exception {
    webhooks = new TestWebhooks(directory.resolve("webhooks"), Clock.systemUTC());
    server = new WebhookedServer(directory, webhooks);
  }

  @AfterAll
  static void stop() {
    server.close();
    webhooks.close();
  }

  private static TestWebhooks.Answer silentUntil(CountDownLatch end) {
    return review -> {
      try {
        end.await(60, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return ALLOW.to(review);
    };
  }

  @Test
  void aSilentWebhookDelaysItsOwnRequestsAlone() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    CountDownLatch called = new CountDownLatch(1);
    TestWebhooks.Answer silent =
        review -> {
          called.countDown();
          return silentUntil(end).to(review);
        };
    String configuration =
        server.configure(
            "validating",
            webhooks.webhook(
                "silent",
                silent,
                "{\"timeoutSeconds\": 30, \"objectSelector\": {\"matchLabels\": {\"s\": \"1\"}}}"));
    CompletableFuture<Answer> delayed = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(
            () ->
                delayed.complete(
                    server.create(
                        CONFIGMAPS,
                        "{\"metadata\": {\"name\": \"late\", \"labels\": {\"s\": \"1\"}}}")));
    assertThat(called.await(60, TimeUnit.SECONDS)).isTrue();
    for (int i = 0; i < 10; i++) {
      assertThat(server.createConfigMap("prompt-" + i).code()).isEqualTo(201);
    }
    assertThat(delayed).isNotDone();
    end.countDown();
    assertThat(delayed.get(60, TimeUnit.SECONDS).code()).isEqualTo(201);
    server.remove(configuration);
  }

  @Test
  void aSilentWebhookFailsTheRequestAtItsTimeout() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    String configuration =
        server.configure(
            "validating", webhooks.webhook("mute", silentUntil(end), "{\"timeoutSeconds\": 2}"));
    Answer answer = server.createConfigMap("unanswered");
    end.countDown();
    server.remove(configuration);
    assertThat(answer.message())
        .startsWith(FAILED.formatted("mute"))
        .endsWith("/mute?timeout=2s\": context deadline exceeded");
  }

  @Test
  void honorsTheClientsTimeout() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    String configuration =
        server.configure(
            "mutating",
            webhooks.webhook("patient", silentUntil(end), "{\"failurePolicy\": \"Ignore\"}"));
    Answer answer =
        server.create(CONFIGMAPS + "?timeout=500ms", "{\"metadata\": {\"name\": \"hurried\"}}");
    end.countDown();
    server.remove(configuration);
    assertThat(answer.code()).isEqualTo(504);
    assertThat(answer.message())
        .isEqualTo("Timeout: request did not complete within the allotted timeout");
    assertThat(answer.body().has("kind")).as("as from upstream's timeout filter").isFalse();
  }

  @Test
  void webhooksThatCannotBeReachedFailOpenOrClosed() throws Exception {
    TestWebhooks expired =
        new TestWebhooks(
            directory.resolve("expired"), Clock.offset(Clock.systemUTC(), Duration.ofDays(-800)));
    try (TestListener closing =
        new TestListener(ServerSocketFactory.getDefault(), BrokenWebhooksTest::hangUp)) {
      String url = "{\"url\": \"https://127.0.0.1:%d/\", \"caBundle\": \"%s\"}";
      String certificate = "tls: failed to verify certificate: x509: certificate ";
      expectFailure(
          url.formatted(ReservedPorts.next(), webhooks.caBundle()), "connect: connection refused");
      expectFailure(url.formatted(closing.port(), webhooks.caBundle()), ": EOF");
      expectFailure(
          url.formatted(expired.port(), expired.caBundle()),
          certificate + "has expired or is not yet valid: current time TIME is after TIME");
      expectFailure(
          url.formatted(webhooks.port(), expired.caBundle()),
          certificate
              + "signed by unknown authority (possibly because of \"x509: ECDSA verification"
              + " failure\" while trying to verify candidate authority certificate"
              + " \"binnacle-ca\")");
      expectFailure(
          "{\"service\": {\"namespace\": \"default\", \"name\": \"none\"}}",
          "Post \"https://none.default.svc:443/?timeout=10s\": service \"none\" not found");
    } finally {
      expired.close();
    }
  }

  /// Reads to the end, because closing a socket with unread bytes resets the connection.
  private static void hangUp(Socket client) throws IOException {
    client.shutdownOutput();
    client.getInputStream().readAllBytes();
  }

  private static void expectFailure(String clientConfig, String end) throws Exception {
    ObjectValue closed = TestWebhooks.at(clientConfig, webhooks.webhook("dead", ALLOW, "{}"));
    String configuration = server.configure("validating", closed);
    WebhookedServer.Answer refused = server.createConfigMap("closed");
    assertThat(refused.message().replaceAll("[-0-9]{10}T[:0-9]{8}Z", "TIME"))
        .startsWith(FAILED.formatted("dead"))
        .endsWith(end);
    assertThat(refused.source()).isEqualTo(FailureSource.WEBHOOK);
    server.remove(configuration);

    ObjectValue open = closed.with("failurePolicy", Value.of("Ignore"));
    configuration = server.configure("mutating", open);
    assertThat(server.createConfigMap("open").code()).isEqualTo(201);
    server.remove(configuration);
    assertThat(server.delete(CONFIGMAPS + "/open").code()).isEqualTo(200);
  }

  @Test
  void rejectsRedirectsAndHugeResponses() throws Exception {
    TestWebhooks.Answer redirecting =
        _ ->
            TestWebhooks.json(307, "")
                .withHeaders(
                    List.of(
                        new Header("Location", "https://127.0.0.1:" + webhooks.port() + "/other")));
    String configuration =
        server.configure("validating", webhooks.webhook("redirecting", redirecting, "{}"));
    assertThat(server.createConfigMap("moved").message())
        .isEqualTo(
            FAILED.formatted("redirecting")
                + "the server responded with the status code 307 but did not return more"
                + " information");
    server.remove(configuration);
    assertThat(webhooks.received("other")).isEmpty();

    TestWebhooks.Answer huge =
        _ ->
            new Response.Content(
                200, "application/json", " ".repeat(16 << 20).getBytes(StandardCharsets.UTF_8));
    configuration = server.configure("validating", webhooks.webhook("huge", huge, "{}"));
    assertThat(server.createConfigMap("huge").message())
        .startsWith(FAILED.formatted("huge"))
        .matches(".*: the body has more than \\d+ bytes");
    server.remove(configuration);
  }
}
