package io.binnacle.kernel.trace;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.threads.RequestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// The steps of one request, and the time that it spent outside of the server. What handles a
/// request on its thread reports steps by [#completed], wherever it is. Thread-safe.
public final class RequestTrace {
  private static final RequestContext.Key<RequestTrace> CURRENT = new RequestContext.Key<>();

  /// A request that updates very many objects does not keep a step or a call for each.
  private static final int MAX_STEPS = 100;

  private static final int PARTS = Latency.values().length;

  private final long started = System.nanoTime();
  private final List<Step> steps = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final long[] latencies = new long[PARTS];

  /// The sum of all that [#measure] has added.
  private long measured;

  private int callsBegun;
  private volatile boolean recordsCalls;
  private volatile Optional<TraceContext> context = Optional.empty();
  private volatile Optional<Header> baggage = Optional.empty();

  /// A step, which began when the one before it ended.
  ///
  /// @param name what was done, for people
  /// @param end in nanoseconds since the request began
  public record Step(String name, long end) {}

  /// An [OutgoingCall] that has ended. Its times are in nanoseconds since the request began.
  public record Call(String spanId, String name, long start, long end) {}

  /// Handles a request, of which this is the trace.
  public <T> T during(Supplier<T> handling) {
    return CURRENT.with(this).call(handling::get);
  }

  /// Reports the end of a step of the request that this thread handles, if it handles one.
  public static void completed(String step) {
    RequestTrace trace = CURRENT.get();
    if (trace != null) {
      trace.add(step);
    }
  }

  /// Returns the trace of the request that this thread handles, for what continues on other
  /// threads; outside of requests one that nobody reads.
  public static RequestTrace current() {
    return Objects.requireNonNullElseGet(CURRENT.get(), RequestTrace::new);
  }

  private synchronized void add(String step) {
    if (steps.size() < MAX_STEPS) {
      steps.add(new Step(step, System.nanoTime() - started));
    }
  }

  /// Reports that the request which this thread handles, if it handles one, has spent the time
  /// until now on a part.
  ///
  /// @param began on the clock of `System.nanoTime`
  public static void spent(Latency part, long began) {
    RequestTrace trace = CURRENT.get();
    if (trace != null) {
      trace.addLatency(part, System.nanoTime() - began);
    }
  }

  /// Does some work, and counts it as a part of the request that this thread handles, if it handles
  /// one. What is measured within the work counts for its own part alone.
  public static <T> T measure(Latency part, Supplier<T> work) {
    RequestTrace trace = CURRENT.get();
    if (trace == null) {
      return work.get();
    }
    long began = trace.unmeasuredTime();
    try {
      return work.get();
    } finally {
      trace.addMeasured(part, began);
    }
  }

  /// A clock that skips what was measured.
  private synchronized long unmeasuredTime() {
    return System.nanoTime() - measured;
  }

  private synchronized void addMeasured(Latency part, long began) {
    long nanos = unmeasuredTime() - began;
    measured += nanos;
    addLatency(part, nanos);
  }

  /// Adds time to a part.
  public synchronized void addLatency(Latency part, long nanos) {
    latencies[slot(part)] += nanos;
  }

  @SuppressWarnings("EnumOrdinal") // As an EnumMap does, which would box the numbers.
  private static int slot(Latency part) {
    return part.ordinal();
  }

  /// Reports the call of a mutating webhook. They are called one after the other.
  public void addMutatingWebhook(Duration duration) {
    addLatency(Latency.MUTATING_WEBHOOKS, duration.toNanos());
  }

  /// Reports the call of a validating webhook. They are called at the same time.
  public synchronized void addValidatingWebhook(Duration duration) {
    Duration longer = duration.minus(latency(Latency.VALIDATING_WEBHOOKS));
    addLatency(Latency.VALIDATING_WEBHOOKS, Math.max(0, longer.toNanos()));
  }

  /// Reports how long the request has waited for its turn.
  public void addQueued(Duration duration) {
    addLatency(Latency.QUEUE, duration.toNanos());
  }

  void setContext(Optional<TraceContext> context) {
    this.context = context;
  }

  void setBaggage(Optional<Header> baggage) {
    this.baggage = baggage;
  }

  Optional<TraceContext> context() {
    return context;
  }

  Optional<Header> baggage() {
    return baggage;
  }

  /// Gives each call to another server a span from now on.
  void recordCalls() {
    recordsCalls = true;
  }

  /// Returns the span of another call; empty if it is not recorded. The ids count down from that of
  /// the request, and those of the steps count up.
  synchronized Optional<TraceContext> newCall() {
    if (!recordsCalls || callsBegun == MAX_STEPS) {
      return Optional.empty();
    }
    TraceContext request = context.orElseThrow();
    long id = HexFormat.fromHexDigitsToLong(request.span().spanId()) - ++callsBegun;
    return Optional.of(request.child(HexFormat.of().toHexDigits(id)));
  }

  synchronized void add(Call call) {
    calls.add(call);
  }

  synchronized List<Call> calls() {
    return List.copyOf(calls);
  }

  /// Returns for how long the request waited for webhooks and for its turn.
  public synchronized Duration outside() {
    return latency(Latency.MUTATING_WEBHOOKS)
        .plus(latency(Latency.VALIDATING_WEBHOOKS))
        .plus(latency(Latency.QUEUE));
  }

  /// Returns how long a part has taken so far.
  public synchronized Duration latency(Latency part) {
    return Duration.ofNanos(latencies[slot(part)]);
  }

  /// When the request began, on the clock of `System.nanoTime`.
  public long started() {
    return started;
  }

  /// Returns how long ago the request began.
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  /// Returns the steps so far, in their order.
  public synchronized List<Step> steps() {
    return List.copyOf(steps);
  }
}
