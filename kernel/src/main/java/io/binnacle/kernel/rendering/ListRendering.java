package io.binnacle.kernel.rendering;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.negotiation.OutputFormat.Encoding;
import io.binnacle.kernel.negotiation.OutputFormat.Shape;
import io.binnacle.kernel.operation.GoTypeNames;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ByteArrays;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Writes the page of a list in the negotiated format, from encodings of the objects that responses
/// share. Thread-safe.
public final class ListRendering {
  private static final byte[] OBJECT = "\"object\":".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ROW_END = {'}'};

  /// The reference to an object in a page, with the room that a growing list leaves unused.
  private static final int BYTES_PER_ITEM = 16;

  private final TableRendering tables;
  private final ProtobufRendering protobuf;

  public ListRendering(TableRendering tables, ProtobufRendering protobuf) {
    this.tables = tables;
    this.protobuf = protobuf;
  }

  public Response list(RequestTarget target, OutputFormat format, ListPage page) {
    return RequestTrace.measure(Latency.ENCODING, () -> encode(target, format, page));
  }

  private Response encode(RequestTarget target, OutputFormat format, ListPage page) {
    RequestMemory.current().reserve((long) BYTES_PER_ITEM * page.objects().size());
    if (format.shape().isTable()) {
      return RequestTrace.measure(Latency.TABLE, () -> table(target, format, page));
    }
    Shape shape = format.shape();
    boolean metadataOnly = showsOnlyMetadata(target, shape);
    GroupVersionKind kind =
        metadataOnly ? listKind(shape.metadataKind()) : target.definition().listKind();
    boolean unstructured = target.view().isUnstructured() && !metadataOnly;
    ListEncoder list =
        new ListEncoder(
            ObjectValue.builder()
                .put("kind", kind.kind())
                .put("apiVersion", kind.apiVersion())
                .put("metadata", unstructured ? withContinue(metadata(page)) : metadata(page))
                .build(),
            "items");
    List<ObjectVersion> objects = page.objects();
    // As upstream: the converted list has `null` instead of an empty array.
    ObjectValue empty =
        metadataOnly ? list.head().with("items", NullValue.NULL) : list.withoutItems();
    Function<ObjectVersion, List<byte[]>> itemMetadata =
        object -> List.of(encodedMetadata(target, shape, object));
    Supplier<ContentBody> json =
        () ->
            list.compactJson(
                metadataOnly
                    ? new EncodedItems(objects, itemMetadata, ListEncoder.COMMA)
                    : jsonItems(objects));
    if (format.encoding() == Encoding.PROTOBUF) {
      return protobuf
          .list(
              kind,
              metadata(page),
              objects,
              object ->
                  metadataOnly
                      ? protobuf.metadata(target, object)
                      : protobuf.message(target, object))
          .withAuditObject(
              objects.isEmpty()
                  ? Rendering.jsonForAudit(() -> JsonWriter.write(empty))
                  : new AuditObject.Json(json));
    }
    Function<ObjectVersion, Value> item =
        object ->
            JsonReader.readStored(
                metadataOnly ? encodedMetadata(target, shape, object) : object.listItem());
    return objects.isEmpty()
        ? Rendering.value(format, 200, empty)
        : text(format, list, objects, item, json);
  }

  /// Converting many objects takes long, so they are encoded once and with pauses for other
  /// threads.
  private static ContentBody jsonItems(List<ObjectVersion> objects) {
    return objects.stream().anyMatch(ObjectVersion::isConvertedOnRead)
        ? new EncodedItems(objects, object -> List.of(object.listItem()), ListEncoder.COMMA)
        : new StoredItems(objects);
  }

  private Response table(RequestTarget target, OutputFormat format, ListPage page) {
    ObjectValue empty = tables.ofList(target, format, metadata(page), List.of());
    if (page.objects().isEmpty()) {
      return Rendering.value(format, 200, empty);
    }
    UnaryOperator<ObjectValue> printer =
        tables.rowPrinter(target, format, page.objects().stream().map(ObjectVersion::value));
    boolean includesMetadata = TableRendering.includesMetadata(target);
    GroupVersionKind metadataKind = format.shape().metadataKind();
    Function<ObjectVersion, List<byte[]>> jsonRow =
        object -> {
          ObjectValue value = object.value();
          ObjectValue row = printer.apply(value);
          // Most of a row is its object's metadata, whose encoding responses share.
          return includesMetadata
              ? List.of(
                  leftOpen(row.without("object"), OBJECT),
                  object.shared(metadataKind, () -> metadataJson(target, metadataKind, value)),
                  ROW_END)
              : List.of(JsonWriter.write(row));
        };
    ListEncoder table = new ListEncoder(empty, "rows");
    return text(
        format,
        table,
        page.objects(),
        object -> printer.apply(object.value()),
        () -> table.compactJson(new EncodedItems(page.objects(), jsonRow, ListEncoder.COMMA)));
  }

  /// @param json returns the list in compact JSON
  private static Response text(
      OutputFormat format,
      ListEncoder list,
      List<ObjectVersion> objects,
      Function<ObjectVersion, Value> item,
      Supplier<ContentBody> json) {
    String mediaType = format.encoding().mediaType();
    if (format.isCompactJson()) {
      return new Response.Content(200, mediaType, List.of(), json.get(), AuditObject.BODY);
    }
    ContentBody body =
        format.encoding() == Encoding.YAML
            ? list.yaml(objects, item)
            : list.indentedJson(objects, item);
    return new Response.Content(200, mediaType, List.of(), body, new AuditObject.Json(json));
  }

  /// Encodes an object that has members, with the beginning of one more in place of its last brace.
  private static byte[] leftOpen(ObjectValue object, byte[] nextMember) {
    byte[] json = JsonWriter.write(object);
    json[json.length - 1] = ',';
    return ByteArrays.concat(json, nextMember);
  }

  private static boolean showsOnlyMetadata(RequestTarget target, Shape shape) {
    requireList(target, shape);
    return shape == Shape.METADATA_LIST_V1 || shape == Shape.METADATA_LIST_V1BETA1;
  }

  /// Rejects a request for PartialObjectMetadata: lists are available as PartialObjectMetadataList
  /// only.
  public static void requireList(RequestTarget target, Shape shape) {
    switch (shape) {
      case METADATA_V1, METADATA_V1BETA1 ->
          throw ApiErrors.notAcceptable(
              "you requested PartialObjectMetadata, but the requested object is a list ("
                  + (target.view().isUnstructured()
                      ? "*unstructured.UnstructuredList"
                      : GoTypeNames.of(target.definition().listKind()))
                  + ")");
      case OBJECT, METADATA_LIST_V1, METADATA_LIST_V1BETA1, TABLE_V1, TABLE_V1BETA1 -> {}
    }
  }

  static GroupVersionKind listKind(GroupVersionKind kind) {
    return new GroupVersionKind(kind.group(), kind.version(), kind.kind() + "List");
  }

  /// Lists of custom resources always have `continue`, even if it is empty.
  private static ObjectValue withContinue(ObjectValue metadata) {
    return metadata.has("continue") ? metadata : metadata.with("continue", Value.of(""));
  }

  /// The metadata of the list itself.
  static ObjectValue metadata(ListPage page) {
    ObjectValue.Builder metadata =
        ObjectValue.builder().put("resourceVersion", Long.toString(page.revision()));
    if (!page.continueToken().isEmpty()) {
      metadata.put("continue", page.continueToken());
    }
    page.remaining().ifPresent(r -> metadata.put("remainingItemCount", r));
    page.shard()
        .ifPresent(shard -> metadata.put("shardInfo", ObjectValue.of("selector", Value.of(shard))));
    return metadata.build();
  }

  /// The `PartialObjectMetadata` of an object, encoded once.
  static byte[] encodedMetadata(RequestTarget target, Shape shape, ObjectVersion object) {
    GroupVersionKind kind = shape.metadataKind();
    return object.encoded(kind, value -> metadataJson(target, kind, value));
  }

  private static byte[] metadataJson(
      RequestTarget target, GroupVersionKind kind, ObjectValue value) {
    return JsonWriter.write(
        Rendering.partialObjectMetadata(
            kind, target.strategy().withoutVersionSpecificMetadata(value)));
  }
}
