package io.binnacle.kernel.trace;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The place of a request in a trace.
///
/// @param span the span of which the request's calls of other servers are parts
/// @param parentId the span above it, if that is known; else empty
/// @param state the header `tracestate`, which belongs to the trace; may be empty
record TraceContext(TraceParent span, String parentId, String state) {
  private static final String STATE_HEADER = "tracestate";
  private static final String BAGGAGE_HEADER = "baggage";

  /// W3C Trace Context asks to pass on so much. More could make a webhook refuse its call.
  private static final Pattern STATE = Pattern.compile("[ -~]{1,512}");

  /// Half of the 8 KiB that many servers allow for all headers together.
  private static final Pattern BAGGAGE = Pattern.compile("[ -~]{1,4096}");

  /// Returns the span of a request's client; empty if it names none.
  static Optional<TraceContext> ofClient(Headers request) {
    return request
        .first(TraceParent.HEADER)
        .flatMap(TraceParent::parse)
        .map(
            span -> {
              String state = String.join(",", request.all(STATE_HEADER));
              return new TraceContext(span, "", STATE.matcher(state).matches() ? state : "");
            });
  }

  /// Returns the header of W3C Baggage, which is passed on with or without a span.
  static Optional<Header> baggageOf(Headers request) {
    return Optional.of(request.all(BAGGAGE_HEADER))
        .filter(values -> !values.isEmpty())
        .map(values -> String.join(",", values))
        .filter(baggage -> BAGGAGE.matcher(baggage).matches())
        .map(baggage -> new Header(BAGGAGE_HEADER, baggage));
  }

  /// Returns a span below this one.
  TraceContext child(String spanId) {
    return new TraceContext(
        new TraceParent(span.traceId(), spanId, span.isSampled()), span.spanId(), state);
  }

  List<Header> headers() {
    Header parent = new Header(TraceParent.HEADER, span.text());
    return state.isEmpty() ? List.of(parent) : List.of(parent, new Header(STATE_HEADER, state));
  }
}
