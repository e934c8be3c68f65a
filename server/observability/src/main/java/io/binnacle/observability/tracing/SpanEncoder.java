package io.binnacle.observability.tracing;

import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.kernel.trace.Span;
import io.binnacle.spi.value.Bytes;
import java.util.HexFormat;
import java.util.List;

/// Encodes spans as OTLP's `ExportTraceServiceRequest`, in protobuf. Immutable.
///
/// @param serverId the attribute `service.instance.id`
record SpanEncoder(String serverId) {
  // The fields of OTLP's `Span`.
  private static final int TRACE_ID = 1;
  private static final int SPAN_ID = 2;
  private static final int PARENT_SPAN_ID = 4;
  private static final int NAME = 5;
  private static final int KIND = 6;
  private static final int START_TIME = 7;
  private static final int END_TIME = 8;
  private static final int ATTRIBUTES = 9;
  private static final int STATUS = 15;

  private static final int KIND_INTERNAL = 1;
  private static final int KIND_SERVER = 2;
  private static final int KIND_CLIENT = 3;
  private static final int STATUS_ERROR = 2;
  private static final int SERVER_ERROR = 500;

  byte[] request(List<Span> spans) {
    ProtobufMessage.Builder scopeSpans = message().put(1, message().put(1, "binnacle"));
    for (Span span : spans) {
      scopeSpans.put(2, span(span));
      addSteps(span, scopeSpans);
      span.calls().forEach(call -> scopeSpans.put(2, call(span, call)));
    }
    ProtobufMessage.Builder resource =
        message()
            .put(1, attribute("service.name", "apiserver"))
            .put(1, attribute("service.instance.id", serverId));
    return message().put(1, message().put(1, resource).put(2, scopeSpans)).toBytes();
  }

  private static ProtobufMessage.Builder span(Span span) {
    ProtobufMessage.Builder encoded =
        ids(span.traceId(), span.id(), span.parentId())
            .put(NAME, span.name())
            .put(KIND, KIND_SERVER)
            .putFixed64(START_TIME, span.start())
            .putFixed64(END_TIME, span.start() + span.duration())
            .put(ATTRIBUTES, attribute("http.response.status_code", span.status()));
    span.attributes().forEach((key, value) -> encoded.put(ATTRIBUTES, attribute(key, value)));
    return span.status() >= SERVER_ERROR
        ? encoded.put(STATUS, message().put(3, STATUS_ERROR))
        : encoded;
  }

  /// Adds the steps as spans. Their ids follow from that of the request.
  private static void addSteps(Span span, ProtobufMessage.Builder scopeSpans) {
    long start = span.start();
    long id = HexFormat.fromHexDigitsToLong(span.id());
    for (RequestTrace.Step step : span.steps()) {
      long end = span.start() + step.end();
      scopeSpans.put(
          2,
          ids(span.traceId(), HexFormat.of().toHexDigits(++id), span.id())
              .put(NAME, step.name())
              .put(KIND, KIND_INTERNAL)
              .putFixed64(START_TIME, start)
              .putFixed64(END_TIME, end));
      start = end;
    }
  }

  private static ProtobufMessage.Builder call(Span request, RequestTrace.Call call) {
    return ids(request.traceId(), call.spanId(), request.id())
        .put(NAME, call.name())
        .put(KIND, KIND_CLIENT)
        .putFixed64(START_TIME, request.start() + call.start())
        .putFixed64(END_TIME, request.start() + call.end());
  }

  private static ProtobufMessage.Builder ids(String traceId, String id, String parentId) {
    return message()
        .put(TRACE_ID, bytes(traceId))
        .put(SPAN_ID, bytes(id))
        .put(PARENT_SPAN_ID, bytes(parentId));
  }

  private static Bytes bytes(String hexDigits) {
    return Bytes.wrap(HexFormat.of().parseHex(hexDigits));
  }

  private static ProtobufMessage.Builder attribute(String key, String text) {
    return message().put(1, key).put(2, message().put(1, text));
  }

  private static ProtobufMessage.Builder attribute(String key, long number) {
    return message().put(1, key).put(2, message().put(3, number));
  }

  private static ProtobufMessage.Builder message() {
    return ProtobufMessage.builder();
  }
}
