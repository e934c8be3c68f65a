package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.testing.Tier;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What clients see of a server that stops, sends them away, or has a handler that is stuck.
@Tag(Tier.FULL)
class DrainTest {
  private final CountDownLatch entered = new CountDownLatch(1);
  private final CompletableFuture<Response> result = new CompletableFuture<>();

  @TempDir private Path directory;

  private ServedFixture serve(DrainSettings drain, RequestHandler handler) throws Exception {
    return new ServedFixture(directory, 1000, HttpTimeouts.defaults(), drain, handler);
  }

  private Response stuck() {
    entered.countDown();
    return result.join();
  }

  @Test
  void aWriteMayTakeLongerThanReadsGetAtShutdown() throws Exception {
    DrainSettings patient = new DrainSettings(Duration.ofMinutes(1), Duration.ZERO, 0);
    try (ServedFixture served = serve(patient, _ -> stuck());
        HttpClient client = served.client(HttpClient.Version.HTTP_2)) {
      Future<HttpResponse<String>> write =
          client.sendAsync(
              served.request("/").POST(BodyPublishers.noBody()).build(), BodyHandlers.ofString());
      entered.await();
      result.completeOnTimeout(
          ServedFixture.text("stored"),
          GracefulShutdown.READ_TIMEOUT.toSeconds() + 3,
          TimeUnit.SECONDS);
      served.server.close();
      assertThat(write.get().body()).isEqualTo("stored");
    }
  }

  @Test
  void watchesEndOneAfterTheOther() {
    GracefulShutdown shutdown =
        new GracefulShutdown(new DrainSettings(Duration.ZERO, Duration.ofSeconds(5), 0));
    List<Long> ends = new ArrayList<>();
    for (int i = 0; i < 101; i++) {
      shutdown.register(() -> ends.add(System.nanoTime()));
    }
    shutdown.refuseRequests();
    long start = System.nanoTime();
    shutdown.drain();
    assertThat(ends).hasSize(101);
    assertThat(Duration.ofNanos(ends.getLast() - start)).isGreaterThan(Duration.ofMillis(400));
  }

  @Test
  void anAnnouncedShutdownEndsEachConnectionAfterItsResponse() throws Exception {
    try (ServedFixture served = serve(DrainSettings.QUICK, _ -> ServedFixture.text("served"));
        SSLSocket socket = served.socket()) {
      served.server.announceShutdown();
      ServedFixture.send(socket, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("200 OK", "Connection: close")
          .endsWith("served");
    }
  }

  @Test
  void theGoawayChanceAppliesOnlyToHttp2() {
    GracefulShutdown shutdown =
        new GracefulShutdown(new DrainSettings(Duration.ZERO, Duration.ZERO, 0.02));
    assertThat(
            IntStream.range(0, 100_000)
                .filter(_ -> shutdown.sendsClientAway(/* isHttp2= */ true))
                .count())
        .isBetween(1500L, 2500L);
    assertThat(
            IntStream.range(0, 100_000).filter(_ -> shutdown.sendsClientAway(/* isHttp2= */ false)))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void aClientGetsItsTimeoutWhileTheHandlerIsStuck(HttpClient.Version version) throws Exception {
    RequestHandler handler =
        request -> {
          if (request.path().equals("/next")) {
            return ServedFixture.text("next");
          }
          request
              .client()
              .respondIfOverdue(Deadline.after(Duration.ZERO), () -> ServedFixture.text("timeout"));
          return stuck();
        };
    try (ServedFixture served = serve(DrainSettings.QUICK, handler);
        HttpClient client = served.client(version)) {
      assertThat(client.send(served.request("/").build(), BodyHandlers.ofString()).body())
          .isEqualTo("timeout");
      assertThat(client.send(served.request("/next").build(), BodyHandlers.ofString()).body())
          .isEqualTo("next");
      result.complete(ServedFixture.text("late"));
      assertThat(client.send(served.request("/next").build(), BodyHandlers.ofString()).body())
          .isEqualTo("next");
    }
  }
}
