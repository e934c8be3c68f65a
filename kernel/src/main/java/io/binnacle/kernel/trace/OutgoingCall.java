package io.binnacle.kernel.trace;

import io.binnacle.kernel.exchange.Header;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A call to another server for the request that this thread handles. If that request is traced,
/// the call has a span of its own, which the other server continues. Confined to one thread.
public final class OutgoingCall implements AutoCloseable {
  private final RequestTrace trace = RequestTrace.current();
  private final long start = trace.elapsed().toNanos();
  private final Optional<TraceContext> span = trace.newCall();
  private final Supplier<String> name;

  /// @param name returns the name of the span; called only if there is one
  public OutgoingCall(Supplier<String> name) {
    this.name = name;
  }

  /// Returns the headers by which the other server continues the trace; none if there is no trace.
  public List<Header> headers() {
    List<Header> parent = span.or(trace::context).map(TraceContext::headers).orElse(List.of());
    return Stream.concat(parent.stream(), trace.baggage().stream()).toList();
  }

  @Override
  public void close() {
    span.ifPresent(
        own ->
            trace.add(
                new RequestTrace.Call(
                    own.span().spanId(), name.get(), start, trace.elapsed().toNanos())));
  }
}
