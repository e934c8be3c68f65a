package io.binnacle.observability.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.trace.OutgoingCall;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.kernel.trace.RequestTracer;
import io.binnacle.kernel.trace.Span;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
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

  private static Headers headers(String traceparent, String tracestate) {
    return new Headers(
        Map.of("traceparent", List.of(traceparent), "tracestate", List.of(tracestate)));
  }

  /// Traces a request, and returns the headers that it passes on.
  private List<Header> report(int rate, boolean trusted, String traceparent) {
    RequestTracer tracer = new RequestTracer(rate, spans::add, CLOCK, new SplittableRandom(1));
    RequestTrace trace = new RequestTrace();
    tracer.begin(headers(traceparent, "a=b"), trusted, trace);
    List<Header> passedOn = trace.during(RequestTracerTest::call);
    tracer.report(() -> new RequestTracer.Ended("GET", 200, Map.of()), trace);
    return passedOn;
  }

  private static List<Header> call() {
    try (OutgoingCall call = new OutgoingCall(() -> "call a webhook")) {
      return call.headers();
    }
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
    List<Header> passedOn = report(rate, trusted, "00-" + TRACE + "-" + PARENT + "-" + flags);
    assertThat(spans).hasSize(traced ? 1 : 0);
    if (traced) {
      assertThat(spans.getFirst().traceId().equals(TRACE)).isEqualTo(trusted);
      assertThat(spans.getFirst().parentId()).isEqualTo(trusted ? PARENT : "");
      assertThat(spans.getFirst().calls())
          .extracting(RequestTrace.Call::name)
          .containsExactly("call a webhook");
      String callId = spans.getFirst().calls().getFirst().spanId();
      assertThat(callId).isNotEqualTo(spans.getFirst().id());
      assertThat(passedOn.getFirst().value())
          .isEqualTo("00-" + spans.getFirst().traceId() + "-" + callId + "-01");
    } else {
      assertThat(passedOn.getFirst().value()).endsWith("-00").doesNotContain(PARENT);
    }
    assertThat(passedOn.contains(new Header("tracestate", "a=b"))).isEqualTo(trusted);
  }

  @ParameterizedTest
  @CsvSource({"4090, true", "4091, false"})
  void baggageIsForwardedWithoutASpan(int valueLength, boolean isPassedOn) {
    String member = "b=" + "x".repeat(valueLength);
    RequestTrace trace = new RequestTrace();
    RequestTracer.off().begin(new Headers(Map.of("baggage", List.of("a=1", member))), false, trace);
    assertThat(trace.during(RequestTracerTest::call))
        .isEqualTo(isPassedOn ? List.of(new Header("baggage", "a=1," + member)) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"512, true", "513, false"})
  void withoutACollectorTheSpanOfTheClientIsForwarded(int stateLength, boolean hasState) {
    String traceparent = "00-" + TRACE + "-" + PARENT + "-01";
    RequestTrace trace = new RequestTrace();
    RequestTracer.off().begin(headers(traceparent, "a".repeat(stateLength)), false, trace);
    assertThat(trace.during(RequestTracerTest::call))
        .startsWith(new Header("traceparent", traceparent))
        .hasSize(hasState ? 2 : 1);
    assertThat(call()).isEmpty();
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
  void ignoresMalformedHeader(String header) {
    report(0, true, header);
    assertThat(spans).isEmpty();
    report(1_000_000, true, header);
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
        "endpoint: 'collector:65536' | must be HOST:PORT",
        "endpoint: 'dns://name-server:53/collector:4317' | must be HOST:PORT",
        "endpoint: 'unix://relative' | must be HOST:PORT",
        "sampling: 3 | unknown field \"sampling\"",
      })
  void aWrongConfigurationIsRejected(String fields, String why) {
    assertThatThrownBy(() -> configuration(fields)).hasMessageContaining(why);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void spansReachACollectorWithTheirSteps(boolean stopsAtOnce) throws Exception {
    CompletableFuture<byte[]> received = new CompletableFuture<>();
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          received.complete(exchange.getRequestBody().readAllBytes());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    TracingConfiguration configuration =
        configuration("endpoint: 'http://127.0.0.1:" + collector.getAddress().getPort() + "'");
    SpanExporter exporter = new SpanExporter(configuration.collector(), "server-1");
    Thread sender = Thread.startVirtualThread(() -> run(exporter));
    try {
      RequestTrace trace = new RequestTrace();
      RequestTracer tracer =
          new RequestTracer(
              configuration.samplingRatePerMillion(),
              exporter::add,
              CLOCK,
              new SplittableRandom(1));
      tracer.begin(headers("00-" + TRACE + "-" + PARENT + "-01", ""), true, trace);
      trace.during(
          () -> {
            RequestTrace.completed("commit to the store");
            return call();
          });
      tracer.report(() -> new RequestTracer.Ended("POST", 500, Map.of("audit-id", "a")), trace);
      if (stopsAtOnce) {
        sender.interrupt();
      }
      assertSpanWithItsChildren(ProtobufMessage.read(received.get(30, TimeUnit.SECONDS)));
    } finally {
      sender.interrupt();
      sender.join();
      collector.stop(0);
    }
  }

  private static void assertSpanWithItsChildren(ProtobufMessage request) throws Exception {
    ProtobufMessage resourceSpans = field(request, 1, 0);
    assertThat(resourceSpans.text(1)).contains("service.instance.id", "server-1");
    ProtobufMessage span = field(field(resourceSpans, 2, 0), 2, 0);
    assertThat(HexFormat.of().formatHex(span.bytes(1).toArray())).isEqualTo(TRACE);
    assertThat(HexFormat.of().formatHex(span.bytes(4).toArray())).isEqualTo(PARENT);
    assertThat(span.text(5)).isEqualTo("POST");
    assertThat(span.number(8)).as("the end").isEqualTo(1_000_000_000_000L);
    assertThat(field(field(span, 9, 0), 2, 0).number(3)).as("the HTTP status").isEqualTo(500);
    assertThat(span.map(9)).containsKey("audit-id");
    assertThat(field(span, 15, 0).number(3)).as("an error").isEqualTo(2);
    ProtobufMessage step = field(field(resourceSpans, 2, 0), 2, 1);
    assertThat(step.text(5)).isEqualTo("commit to the store");
    assertThat(step.bytes(4)).isEqualTo(span.bytes(2));

    ProtobufMessage call = field(field(resourceSpans, 2, 0), 2, 2);
    assertThat(call.text(5)).isEqualTo("call a webhook");
    assertThat(call.bytes(4)).isEqualTo(span.bytes(2));
    assertThat(call.number(6)).as("the kind CLIENT").isEqualTo(3);
  }

  private static ProtobufMessage field(ProtobufMessage message, int id, int index)
      throws Exception {
    return ProtobufMessage.read(message.all(id).get(index).toArray());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "samplingRatePerMillion: 5 | dns://localhost:4317",
        "endpoint: otel_1:4317 | dns://otel_1:4317",
        "endpoint: 'a:1' | dns://a:1",
        "endpoint: '[::1]:1' | dns://[::1]:1",
        "endpoint: 'dns:///a:1' | dns://a:1",
        "endpoint: 'unix:///a/b' | unix:///a/b",
        "endpoint: 'http://a:1' | http://a:1/v1/traces",
        "endpoint: 'http://a:1/b' | http://a:1/b",
      })
  void endpointSelectsProtocol(String fields, URI collector) throws Exception {
    assertThat(configuration(fields).collector()).isEqualTo(collector);
  }

  @Test
  void aCollectorWithoutASchemeIsCalledByGrpc() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI url = configuration("endpoint: '127.0.0.1:" + server.getLocalPort() + "'").collector();
      FutureTask<Optional<String>> export =
          new FutureTask<>(() -> OtlpClient.at(url).export(new byte[1]));
      Thread.startVirtualThread(export);
      server.setSoTimeout(30_000);
      try (Socket client = server.accept()) {
        assertThat(client.getInputStream().readNBytes(14))
            .asString(StandardCharsets.US_ASCII)
            .isEqualTo("PRI * HTTP/2.0");
      }
      assertThat(export.get().orElseThrow())
          .contains("cannot call the service at " + url.getAuthority());
    }
  }

  private static void run(SpanExporter exporter) {
    try {
      exporter.run();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
