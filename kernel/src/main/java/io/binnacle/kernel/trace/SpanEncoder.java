package io.binnacle.kernel.trace;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// Encodes spans as the body of an OTLP request in JSON. Immutable.
///
/// @param serverId the attribute `service.instance.id`
record SpanEncoder(String serverId) {
  private static final int INTERNAL = 1;
  private static final int SERVER = 2;
  private static final int ERROR = 2;

  ObjectValue request(List<Span> spans) {
    List<Value> encoded = new ArrayList<>();
    for (Span span : spans) {
      encoded.add(span(span));
      encoded.addAll(steps(span));
    }
    ObjectValue resource =
        ObjectValue.of(
            "attributes",
            attributes(Map.of("service.name", "apiserver", "service.instance.id", serverId)));
    ObjectValue scope =
        ObjectValue.builder()
            .put("scope", ObjectValue.of("name", Value.of("binnacle")))
            .put("spans", new ListValue(encoded))
            .build();
    return ObjectValue.of(
        "resourceSpans",
        ListValue.of(
            ObjectValue.builder()
                .put("resource", resource)
                .put("scopeSpans", ListValue.of(scope))
                .build()));
  }

  private static ObjectValue span(Span span) {
    ObjectValue.Builder encoded =
        times(span.traceId(), span.id(), span.name(), span.start(), span.start() + span.duration())
            .put("kind", Value.of(SERVER))
            .put("attributes", attributes(span.attributes()));
    if (!span.parentId().isEmpty()) {
      encoded.put("parentSpanId", span.parentId());
    }
    if (span.hasFailed()) {
      encoded.put("status", ObjectValue.of("code", Value.of(ERROR)));
    }
    return encoded.build();
  }

  /// The steps as spans. Their ids follow from that of the request.
  private static List<Value> steps(Span span) {
    List<Value> encoded = new ArrayList<>();
    long start = span.start();
    long id = HexFormat.fromHexDigitsToLong(span.id());
    for (RequestTrace.Step step : span.steps()) {
      long end = span.start() + step.end();
      encoded.add(
          times(span.traceId(), HexFormat.of().toHexDigits(++id), step.name(), start, end)
              .put("parentSpanId", span.id())
              .put("kind", Value.of(INTERNAL))
              .build());
      start = end;
    }
    return encoded;
  }

  /// OTLP has 64-bit numbers as strings.
  private static ObjectValue.Builder times(
      String traceId, String id, String name, long start, long end) {
    return ObjectValue.builder()
        .put("traceId", traceId)
        .put("spanId", id)
        .put("name", name)
        .put("startTimeUnixNano", Long.toString(start))
        .put("endTimeUnixNano", Long.toString(end));
  }

  private static ListValue attributes(Map<String, String> attributes) {
    List<Value> encoded = new ArrayList<>();
    attributes.forEach(
        (key, value) ->
            encoded.add(
                ObjectValue.builder()
                    .put("key", key)
                    .put("value", ObjectValue.of("stringValue", Value.of(value)))
                    .build()));
    return new ListValue(encoded);
  }
}
