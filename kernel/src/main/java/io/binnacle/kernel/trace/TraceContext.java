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

  /// W3C Trace Context asks to pass on so much. More could make a webhook refuse its call.
  private static final Pattern STATE = Pattern.compile("[ -~]{1,512}");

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
