package io.binnacle.kernel.rendering;

import io.binnacle.apimachinery.codec.ByteArrays;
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
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Writes the page of a list in the negotiated format, from encodings of the objects that responses
/// share. Thread-safe.
public final class ListRendering {
  private static final byte[] COMMA = {','};
  private static final byte[] NEWLINE = {'\n'};
  private static final byte[] ROW_END = {'}', ','};
  private static final byte[] LAST_ROW_END = {'}'};
  private static final byte[] ITEMS = "\"items\":[".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ROWS = "\"rows\":[".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] OBJECT = "\"object\":".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] END = "]}\n".getBytes(StandardCharsets.US_ASCII);

  private final Rendering rendering;
  private final TableRendering tables;
  private final ProtobufRendering protobuf;

  public ListRendering(Rendering rendering, TableRendering tables, ProtobufRendering protobuf) {
    this.rendering = rendering;
    this.tables = tables;
    this.protobuf = protobuf;
  }

  public Response list(RequestTarget target, OutputFormat format, ListPage page) {
    return RequestTrace.measure(Latency.ENCODING, () -> encode(target, format, page));
  }

  private Response encode(RequestTarget target, OutputFormat format, ListPage page) {
    if (format.shape().isTable()) {
      ObjectValue table = tables.ofList(target, format, metadata(page), page.objects());
      return format.isCompactJson() && TableRendering.includesMetadata(target)
          ? jsonResponse(tableWithMetadata(target, format.shape(), table, page.objects()))
          : rendering.value(format, 200, table);
    }
    boolean metadataOnly = showsOnlyMetadata(target, format.shape());
    GroupVersionKind kind =
        metadataOnly ? listKind(format.shape().metadataKind()) : target.definition().listKind();
    if (format.encoding() == Encoding.PROTOBUF) {
      List<byte[]> items = new ArrayList<>(page.objects().size());
      for (ObjectVersion object : page.objects()) {
        items.add(
            metadataOnly ? protobuf.metadata(target, object) : protobuf.message(target, object));
      }
      return protobuf
          .list(kind, metadata(page), items)
          .withAuditObject(new AuditObject.Json(() -> json(target, format.shape(), kind, page)));
    }
    ContentBody body = json(target, format.shape(), kind, page);
    return format.isCompactJson()
        ? jsonResponse(body)
        : rendering.value(format, 200, JsonReader.readStored(body.toArray()));
  }

  private static Response jsonResponse(ContentBody body) {
    return new Response.Content(200, Encoding.JSON.mediaType(), List.of(), body, AuditObject.BODY);
  }

  /// A Table in compact JSON. Most of a row is its object's metadata, which is encoded only once.
  private static ContentBody tableWithMetadata(
      RequestTarget target, Shape shape, ObjectValue table, List<ObjectVersion> objects) {
    List<Value> rows = table.items("rows");
    List<byte[]> chunks = new ArrayList<>(3 * rows.size() + 2);
    chunks.add(leftOpen(table.without("rows"), ROWS));
    for (int i = 0; i < rows.size(); i++) {
      chunks.add(leftOpen(((ObjectValue) rows.get(i)).without("object"), OBJECT));
      chunks.add(encodedMetadata(target, shape, objects.get(i)));
      chunks.add(i < rows.size() - 1 ? ROW_END : LAST_ROW_END);
    }
    chunks.add(END);
    return new ContentBody.Chunks(chunks);
  }

  /// Encodes an object that has members, with the beginning of one more in place of its last brace.
  private static byte[] leftOpen(ObjectValue object, byte[] nextMember) {
    byte[] json = JsonWriter.write(object);
    json[json.length - 1] = ',';
    return ByteArrays.concat(json, nextMember);
  }

  /// The list in compact JSON.
  private static ContentBody json(
      RequestTarget target, Shape shape, GroupVersionKind kind, ListPage page) {
    boolean metadataOnly = showsOnlyMetadata(target, shape);
    boolean unstructured = target.view().isUnstructured() && !metadataOnly;
    ObjectValue head =
        ObjectValue.builder()
            .put("kind", kind.kind())
            .put("apiVersion", kind.apiVersion())
            .put("metadata", unstructured ? withContinue(metadata(page)) : metadata(page))
            .build();
    if (metadataOnly && page.objects().isEmpty()) {
      // As upstream: the converted list has `null` instead of an empty array.
      return new ContentBody.Chunks(
          List.of(JsonWriter.write(head.with("items", NullValue.NULL)), NEWLINE));
    }
    byte[] beginning = leftOpen(head, ITEMS);
    return metadataOnly
        ? metadataItems(target, shape, beginning, page.objects())
        : new JsonListBody(beginning, page.objects(), END);
  }

  private static ContentBody metadataItems(
      RequestTarget target, Shape shape, byte[] beginning, List<ObjectVersion> objects) {
    List<byte[]> chunks = new ArrayList<>(2 * objects.size() + 2);
    for (ObjectVersion object : objects) {
      chunks.add(chunks.isEmpty() ? beginning : COMMA);
      chunks.add(encodedMetadata(target, shape, object));
    }
    chunks.add(END);
    return new ContentBody.Chunks(chunks);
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
    return metadata.build();
  }

  /// The `PartialObjectMetadata` of an object, encoded once.
  static byte[] encodedMetadata(RequestTarget target, Shape shape, ObjectVersion object) {
    GroupVersionKind kind = shape.metadataKind();
    return object.encoded(
        kind,
        value ->
            JsonWriter.write(
                Rendering.partialObjectMetadata(
                    kind, target.strategy().withoutVersionSpecificMetadata(value))));
  }
}
