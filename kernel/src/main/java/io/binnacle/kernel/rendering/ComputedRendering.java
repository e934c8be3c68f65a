package io.binnacle.kernel.rendering;

import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.negotiation.OutputFormat.Encoding;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;

/// Writes responses with objects of a kind that is computed for each request and is not in the
/// catalog, in the format that the request accepts. Thread-safe.
public final class ComputedRendering {
  private final TableRendering tables;
  private final ProtobufRendering protobufs;

  /// What the formats need to know of a kind.
  public record Type(GroupVersionKind kind, StructSchema schema, TablePrinter printer) {}

  /// @param schemas the built-in schemas, for the metadata
  public ComputedRendering(SchemaSet schemas, Clock clock) {
    this.tables = new TableRendering(clock);
    this.protobufs = new ProtobufRendering(schemas);
  }

  /// @param object without `kind` and `apiVersion`
  /// @throws ApiException 406 if the request accepts no format
  public Response object(RawRequest request, Type type, ObjectValue object) {
    OutputFormat format = Negotiation.output(request.headers(), request.query());
    boolean isProtobuf = format.encoding() == Encoding.PROTOBUF;
    return switch (format.shape()) {
      case OBJECT ->
          isProtobuf
              ? protobufs.object(200, type.kind(), ProtobufWriter.message(object, type.schema()))
              : Rendering.value(format, 200, typed(type.kind(), object));
      case METADATA_V1, METADATA_V1BETA1 ->
          isProtobuf
              ? protobufs.object(200, format.shape().metadataKind(), protobufs.metadata(object))
              : Rendering.value(format, 200, metadata(format, object));
      case TABLE_V1, TABLE_V1BETA1 -> table(request, format, type, List.of(object));
      case METADATA_LIST_V1, METADATA_LIST_V1BETA1 ->
          throw ApiErrors.notAcceptable(
              "you requested PartialObjectMetadataList, but the requested object is not a list");
    };
  }

  /// @param objects without `kind` and `apiVersion`
  /// @throws ApiException 406 if the request accepts no format
  public Response list(RawRequest request, Type type, List<ObjectValue> objects) {
    OutputFormat format = Negotiation.output(request.headers(), request.query());
    return switch (format.shape()) {
      case OBJECT ->
          items(
              format,
              type.kind(),
              objects,
              object -> object,
              object -> ProtobufWriter.message(object, type.schema()));
      case METADATA_LIST_V1, METADATA_LIST_V1BETA1 ->
          items(
              format,
              format.shape().metadataKind(),
              objects,
              object -> metadata(format, object),
              protobufs::metadata);
      case TABLE_V1, TABLE_V1BETA1 -> table(request, format, type, objects);
      case METADATA_V1, METADATA_V1BETA1 ->
          throw ApiErrors.notAcceptable(
              "you requested PartialObjectMetadata, but the requested object is a list");
    };
  }

  private Response items(
      OutputFormat format,
      GroupVersionKind itemKind,
      List<ObjectValue> objects,
      Function<ObjectValue, Value> asValue,
      Function<ObjectValue, byte[]> asMessage) {
    GroupVersionKind kind = ListRendering.listKind(itemKind);
    if (format.encoding() == Encoding.PROTOBUF) {
      return protobufs.list(kind, ObjectValue.empty(), objects.stream().map(asMessage).toList());
    }
    ObjectValue list =
        ObjectValue.of("metadata", ObjectValue.empty())
            .with("items", new ListValue(objects.stream().map(asValue).toList()));
    return Rendering.value(format, 200, typed(kind, list));
  }

  private Response table(
      RawRequest request, OutputFormat format, Type type, List<ObjectValue> objects) {
    ObjectValue table =
        tables.print(
            type.printer(),
            format,
            ObjectValue.empty(),
            /* columns= */ true,
            objects.stream().map(object -> typed(type.kind(), object)).toList(),
            TableRendering.includeObject(request.query()));
    return Rendering.value(format, 200, table);
  }

  private static ObjectValue metadata(OutputFormat format, ObjectValue object) {
    return Rendering.partialObjectMetadata(format.shape().metadataKind(), object);
  }

  private static ObjectValue typed(GroupVersionKind kind, ObjectValue object) {
    return ObjectValue.builder()
        .put("kind", kind.kind())
        .put("apiVersion", kind.apiVersion())
        .putAll(object)
        .build();
  }
}
