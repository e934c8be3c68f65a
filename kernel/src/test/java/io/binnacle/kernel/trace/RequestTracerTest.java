package io.binnacle.kernel.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.binnacle.kernel.codec.JsonReader;
import io.binnacle.kernel.codec.YamlReader;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTracerTest {
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String PARENT = "00f067aa0ba902b7";
  private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(1000), ZoneOffset.UTC);

  private final List<Span> spans = new ArrayList<>();

  private void report(int rate, boolean trusted, Optional<String> traceparent) {
    RequestTrace trace = new RequestTrace();
    if (trusted) {
      trace.trust();
    }
    new RequestTracer(rate, spans::add, CLOCK, new SplittableRandom(1))
        .report(() -> new RequestTracer.Ended("GET", traceparent, 200, Map.of()), trace);
  }

  /// What kube-apiserver 1.36 does with its sampler and public endpoints.
  @ParameterizedTest
  @CsvSource({
    "0, true, 01, true",
    "0, true, 00, false",
    "1000000, true, 00, false",
    "0, false, 01, false",
    "1000000, false, 00, true",
  })
  void onlyATrustedClientDecidesWhetherItsRequestIsTraced(
      int rate, boolean trusted, String flags, boolean traced) {
    report(rate, trusted, Optional.of("00-" + TRACE + "-" + PARENT + "-" + flags));
    assertThat(spans).hasSize(traced ? 1 : 0);
    if (traced) {
      assertThat(spans.getFirst().traceId().equals(TRACE)).isEqualTo(trusted);
      assertThat(spans.getFirst().parentId()).isEqualTo(trusted ? PARENT : "");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "''",
    "hello",
    "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
    "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
    "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
    "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-more",
    "ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
  })
  void aMalformedHeaderIsAsNone(String header) {
    report(0, true, Optional.of(header));
    assertThat(spans).isEmpty();
    report(1_000_000, true, Optional.of(header));
    assertThat(spans).singleElement().extracting(Span::parentId).isEqualTo("");
  }

  private static TracingConfiguration configuration(String fields) throws Exception {
    String text =
        "{apiVersion: apiserver.config.k8s.io/v1, kind: TracingConfiguration, " + fields + "}";
    return TracingConfiguration.of(
        (ObjectValue) YamlReader.parseFile(text.getBytes(StandardCharsets.UTF_8)).value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "samplingRatePerMillion: -1 | sampling rate must be positive",
        "samplingRatePerMillion: 1000001 | less than or equal to one million",
        "endpoint: collector | must be HOST:PORT",
        "endpoint: 'https://collector:4318' | must be HOST:PORT",
        "sampling: 3 | unknown field \"sampling\"",
      })
  void aWrongConfigurationIsRefused(String fields, String why) {
    assertThatThrownBy(() -> configuration(fields)).hasMessageContaining(why);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void spansReachACollectorWithTheirSteps(boolean stopsAtOnce) throws Exception {
    CompletableFuture<ObjectValue> received = new CompletableFuture<>();
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          received.complete(JsonReader.readStored(exchange.getRequestBody().readAllBytes()));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    TracingConfiguration configuration =
        configuration("endpoint: '127.0.0.1:" + collector.getAddress().getPort() + "'");
    SpanExporter exporter = new SpanExporter(configuration.collector(), "server-1");
    Thread sender = Thread.startVirtualThread(() -> run(exporter));
    try {
      RequestTrace trace = new RequestTrace();
      trace.trust();
      trace.during(
          () -> {
            RequestTrace.completed("commit to the store");
            return "";
          });
      RequestTracer.of(configuration, exporter, CLOCK, new SplittableRandom(1))
          .report(
              () ->
                  new RequestTracer.Ended(
                      "POST /api/v1/namespaces/{:namespace}/pods",
                      Optional.of("00-" + TRACE + "-" + PARENT + "-01"),
                      500,
                      Map.of("audit-id", "a")),
              trace);
      if (stopsAtOnce) {
        sender.interrupt();
      }
      String body = received.get(30, TimeUnit.SECONDS).toString();
      assertThat(body)
          .contains("server-1", TRACE, PARENT, "commit to the store", "{:namespace}/pods")
          .contains("1000000000000");
    } finally {
      sender.interrupt();
      sender.join();
      collector.stop(0);
    }
  }

  @Test
  void theEndpointMayHaveAPath() throws Exception {
    assertThat(configuration("endpoint: 'http://a:1/b'").collector())
        .isEqualTo(URI.create("http://a:1/b"));
    assertThat(configuration("samplingRatePerMillion: 5"))
        .isEqualTo(new TracingConfiguration(URI.create("http://localhost:4318/v1/traces"), 5));
  }

  private static void run(SpanExporter exporter) {
    try {
      exporter.run();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
