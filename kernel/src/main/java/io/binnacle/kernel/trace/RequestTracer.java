package io.binnacle.kernel.trace;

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
  private static final int SERVER_ERROR = 500;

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

  RequestTracer(
      int samplingRatePerMillion, Consumer<Span> exporter, Clock clock, RandomGenerator random) {
    this(samplingRatePerMillion, Optional.of(exporter), clock, random);
  }

  /// Creates a tracer for a collector.
  public static RequestTracer of(
      TracingConfiguration configuration,
      SpanExporter exporter,
      Clock clock,
      RandomGenerator random) {
    return new RequestTracer(configuration.samplingRatePerMillion(), exporter::add, clock, random);
  }

  /// Returns a tracer that traces nothing.
  public static RequestTracer off() {
    return new RequestTracer(0, Optional.empty(), Clock.systemUTC(), () -> 0);
  }

  /// A request that has ended.
  ///
  /// @param name the method, and the path with placeholders for names
  /// @param traceparent the client's header; empty if there is none
  public record Ended(
      String name, Optional<String> traceparent, int status, Map<String, String> attributes) {}

  /// Passes a request on to the collector if it is chosen.
  ///
  /// @param ended describes the request; not called while nothing is traced
  public void report(Supplier<Ended> ended, RequestTrace trace) {
    if (exporter.isEmpty()) {
      return;
    }
    Ended request = ended.get();
    Optional<TraceParent> parent =
        request.traceparent().flatMap(TraceParent::parse).filter(_ -> trace.isTrusted());
    boolean isChosen =
        parent.isPresent()
            ? parent.get().isSampled()
            : random.nextInt(MILLION) < samplingRatePerMillion;
    if (isChosen) {
      Instant now = clock.instant();
      long duration = trace.elapsed().toNanos();
      long end = now.getEpochSecond() * 1_000_000_000L + now.getNano();
      exporter
          .get()
          .accept(
              new Span(
                  parent.map(TraceParent::traceId).orElseGet(() -> newId(TRACE_ID_BYTES)),
                  newId(SPAN_ID_BYTES),
                  parent.map(TraceParent::spanId).orElse(""),
                  request.name(),
                  end - duration,
                  duration,
                  request.attributes(),
                  request.status() >= SERVER_ERROR,
                  trace.steps()));
    }
  }

  private String newId(int bytes) {
    byte[] id = new byte[bytes];
    random.nextBytes(id);
    return HexFormat.of().formatHex(id);
  }
}
