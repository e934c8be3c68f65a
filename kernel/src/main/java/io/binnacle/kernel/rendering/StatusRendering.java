package io.binnacle.kernel.rendering;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.negotiation.OutputFormat.Encoding;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Writes errors as Status in a format that the client accepts. Thread-safe.
public final class StatusRendering {
  private static final byte[] LINE_BREAK = "\n".getBytes(StandardCharsets.US_ASCII);

  private final ProtobufRendering protobuf;

  public StatusRendering(SchemaSet schemas) {
    this.protobuf = new ProtobufRendering(schemas);
  }

  /// The response for an error. A client that accepts none of the formats gets JSON.
  public Response failure(ApiException failure, Headers headers, Query query) {
    ObjectValue status = failure.toValue();
    Optional<OutputFormat> format = Negotiation.outputWithoutConversion(headers, query);
    Response.Content response =
        format.isPresent()
            ? render(failure.status().code(), format.get(), status)
                .withAuditObject(new AuditObject.StatusObject(status))
            : json(failure.status().code(), List.of(JsonWriter.pretty(status)));
    return response.withFailureSource(failure.source()).withHeaders(retryAfter(failure.status()));
  }

  private Response.Content render(int code, OutputFormat format, ObjectValue status) {
    return switch (format.encoding()) {
      case JSON ->
          json(
              code,
              format.pretty()
                  ? List.of(JsonWriter.pretty(status))
                  : List.of(JsonWriter.write(status), LINE_BREAK));
      case YAML -> new Response.Content(code, Encoding.YAML.mediaType(), YamlWriter.write(status));
      case PROTOBUF -> protobuf.object(code, Rendering.STATUS_KIND, protobuf.status(status));
    };
  }

  private static Response.Content json(int code, List<byte[]> chunks) {
    return new Response.Content(code, Encoding.JSON.mediaType(), List.of(), chunks);
  }

  private static List<Header> retryAfter(Status status) {
    return status
        .details()
        .map(Status.Details::retryAfterSeconds)
        .filter(seconds -> seconds > 0)
        .map(seconds -> List.of(new Header("Retry-After", Integer.toString(seconds))))
        .orElse(List.of());
  }
}
