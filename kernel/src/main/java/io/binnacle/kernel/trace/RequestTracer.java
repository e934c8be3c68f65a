package io.binnacle.kernel.trace;

import io.binnacle.kernel.exchange.Headers;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Chooses the requests that are traced, as kube-apiserver does: those whose client traces them, if
/// the client is trusted, and a part of the others. Thread-safe.
public final class RequestTracer {
  private static final int MILLION = 1_000_000;
  private static final int TRACE_ID_BYTES = 16;
  private static final int SPAN_ID_BYTES = 8;

  private final int samplingRatePerMillion;
  private final Optional<Consumer<Span>> exporter;
  private final Clock clock;
  private final RandomGenerator random;

  private RequestTracer(
      int samplingRatePerMillion,
      Optional<Consumer<Span>> exporter,
      Clock clock,
      RandomGenerator random) {
    this.samplingRatePerMillion = samplingRatePerMillion;
    this.exporter = exporter;
    this.clock = clock;
    this.random = random;
  }

  /// Creates a tracer that passes the spans of sampled requests to an exporter.
  public RequestTracer(
      int samplingRatePerMillion, Consumer<Span> exporter, Clock clock, RandomGenerator random) {
    this(samplingRatePerMillion, Optional.of(exporter), clock, random);
  }

  /// Returns a tracer that traces nothing.
  public static RequestTracer off() {
    return new RequestTracer(0, Optional.empty(), Clock.systemUTC(), () -> 0);
  }

  /// Gives an authenticated request its place in a trace. A server without a collector has no
  /// spans, and passes on that of the client.
  ///
  /// @param isTrusted whether the client may have its own trace continued
  public void begin(Headers request, boolean isTrusted, RequestTrace trace) {
    trace.setBaggage(TraceContext.baggageOf(request));
    Optional<TraceContext> client = TraceContext.ofClient(request);
    if (exporter.isEmpty()) {
      trace.setContext(client);
      return;
    }
    String spanId = newId(SPAN_ID_BYTES);
    TraceContext own = isTrusted && client.isPresent() ? client.get().child(spanId) : root(spanId);
    trace.setContext(Optional.of(own));
    if (own.span().isSampled()) {
      trace.recordCalls();
    }
  }

  private TraceContext root(String spanId) {
    boolean isChosen = random.nextInt(MILLION) < samplingRatePerMillion;
    return new TraceContext(new TraceParent(newId(TRACE_ID_BYTES), spanId, isChosen), "", "");
  }

  /// A request that has ended.
  ///
  /// @param name the method, and the path with placeholders for names
  public record Ended(String name, int status, Map<String, String> attributes) {}

  /// Passes a request on to the collector if it was chosen.
  ///
  /// @param ended describes the request; called only then
  public void report(Supplier<Ended> ended, RequestTrace trace) {
    Optional<TraceContext> context = trace.context();
    if (exporter.isEmpty() || context.isEmpty() || !context.get().span().isSampled()) {
      return;
    }
    Ended request = ended.get();
    Instant now = clock.instant();
    long duration = trace.elapsed().toNanos();
    long end = now.getEpochSecond() * 1_000_000_000L + now.getNano();
    TraceParent span = context.get().span();
    exporter
        .get()
        .accept(
            new Span(
                span.traceId(),
                span.spanId(),
                context.get().parentId(),
                request.name(),
                end - duration,
                duration,
                request.attributes(),
                request.status(),
                trace.steps(),
                trace.calls()));
  }

  private String newId(int bytes) {
    byte[] id = new byte[bytes];
    random.nextBytes(id);
    return HexFormat.of().formatHex(id);
  }
}
