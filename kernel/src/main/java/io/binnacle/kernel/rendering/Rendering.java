package io.binnacle.kernel.rendering;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.negotiation.OutputFormat.Encoding;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.WriteResult;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Writes responses with objects in the negotiated format. Stored JSON is sent unchanged where the
/// format allows it. Thread-safe.
public final class Rendering {
  static final GroupVersionKind STATUS_KIND = new GroupVersionKind("", "v1", "Status");
  private static final byte[] NOTHING = {};
  private static final byte[] NEWLINE = {'\n'};

  private final TableRendering tables;
  private final ProtobufRendering protobufs;

  public Rendering(TableRendering tables, ProtobufRendering protobufs) {
    this.tables = tables;
    this.protobufs = protobufs;
  }

  /// The response to a write.
  public Response writeResult(
      RequestTarget target, ObjectView view, OutputFormat format, WriteResult result) {
    return writeResult(target, view, format, result.created() ? 201 : 200, result);
  }

  /// The response to a write, with the given status code.
  public Response writeResult(
      RequestTarget target, ObjectView view, OutputFormat format, int code, WriteResult result) {
    return switch (result) {
      case WriteResult.Stored stored -> storedObject(target, view, format, code, stored.version());
      case WriteResult.NotPersisted notPersisted ->
          object(target, view, format, code, notPersisted.value());
    };
  }

  /// Returns the response for a stored object.
  public Response storedObject(
      RequestTarget target, ObjectView view, OutputFormat format, int code, ObjectVersion version) {
    return RequestTrace.measure(
        Latency.ENCODING, () -> encodeStored(target, view, format, code, version));
  }

  private Response encodeStored(
      RequestTarget target, ObjectView view, OutputFormat format, int code, ObjectVersion version) {
    if (format.isPlainJson() && view.isWholeObject()) {
      return json(
          code,
          new ContentBody.Chunks(
              List.of(version.json(NOTHING, NEWLINE)), Optional.of(version::value)));
    }
    if (format.encoding() == Encoding.PROTOBUF
        && format.shape() == OutputFormat.Shape.OBJECT
        && view.isWholeObject()) {
      return protobufs
          .object(code, view.kind(), protobufs.message(target, version))
          .withAuditObject(jsonForAudit(() -> version.json(NOTHING, NOTHING)));
    }
    return encode(target, view, format, code, version.value());
  }

  /// Returns the response for an object that is not stored, or that differs from the stored one.
  public Response object(
      RequestTarget target, ObjectView view, OutputFormat format, int code, ObjectValue object) {
    return RequestTrace.measure(Latency.ENCODING, () -> encode(target, view, format, code, object));
  }

  private Response encode(
      RequestTarget target, ObjectView view, OutputFormat format, int code, ObjectValue object) {
    ObjectValue shown = view.show(object);
    boolean protobuf = format.encoding() == Encoding.PROTOBUF;
    return switch (format.shape()) {
      case OBJECT ->
          protobuf
              ? protobufs
                  .object(code, view.kind(), ProtobufWriter.message(shown, view.schema()))
                  .withAuditObject(jsonForAudit(() -> JsonWriter.write(shown)))
              : value(format, code, shown);
      case METADATA_V1, METADATA_V1BETA1 -> {
        GroupVersionKind kind = format.shape().metadataKind();
        ObjectValue bare = target.strategy().withoutVersionSpecificMetadata(shown);
        yield protobuf
            ? protobufs
                .object(code, kind, protobufs.metadata(bare))
                .withAuditObject(
                    jsonForAudit(() -> JsonWriter.write(partialObjectMetadata(kind, bare))))
            : value(format, code, partialObjectMetadata(kind, bare));
      }
      case METADATA_LIST_V1, METADATA_LIST_V1BETA1 -> throw Negotiation.notAList(view);
      case TABLE_V1, TABLE_V1BETA1 -> value(format, code, tables.ofObject(target, format, shown));
    };
  }

  /// A Table of objects that are not stored.
  public Response table(RequestTarget target, OutputFormat format, List<ObjectValue> objects) {
    return value(format, 200, tables.ofList(target, format, ObjectValue.empty(), objects));
  }

  /// A Status for a creation without an object in the response, such as that of a Binding.
  public Response creationStatus(OutputFormat format, ObjectValue metadata) {
    ObjectValue status =
        ObjectValue.builder()
            .put("kind", "Status")
            .put("apiVersion", "v1")
            .put("metadata", metadata)
            .put("status", "Success")
            .put("code", 201)
            .build();
    return status(format, 201, status);
  }

  /// A Status, which is never converted to a Table or PartialObjectMetadata.
  public Response status(OutputFormat format, int code, ObjectValue status) {
    return status(protobufs, format, code, status);
  }

  static Response.Content status(
      ProtobufRendering protobufs, OutputFormat format, int code, ObjectValue status) {
    Response.Content response =
        format.encoding() == Encoding.PROTOBUF
            ? protobufs.object(code, STATUS_KIND, protobufs.status(status))
            : value(format, code, status);
    return response.withAuditObject(new AuditObject.StatusObject(status));
  }

  /// A list of objects that are not in the store.
  public Response list(RequestTarget target, OutputFormat format, ObjectValue list) {
    if (format.encoding() != Encoding.PROTOBUF) {
      return value(format, 200, list);
    }
    List<byte[]> items = new ArrayList<>();
    for (Value item : list.items("items")) {
      items.add(ProtobufWriter.message((ObjectValue) item, target.definition().schema()));
    }
    return protobufs
        .list(target.definition().listKind(), Metadata.of(list), items)
        .withAuditObject(jsonForAudit(() -> JsonWriter.write(list)));
  }

  /// An object, a list or a Table as JSON or YAML.
  static Response.Content value(OutputFormat format, int code, Value value) {
    if (format.isCompactJson()) {
      return json(code, new ContentBody.Chunks(List.of(JsonWriter.write(value), NEWLINE)));
    }
    byte[] body =
        switch (format.encoding()) {
          case JSON -> JsonWriter.pretty(value);
          case YAML -> YamlWriter.write(value);
          case PROTOBUF -> throw new IllegalStateException("not available as protobuf");
        };
    return new Response.Content(code, format.encoding().mediaType(), body)
        .withAuditObject(jsonForAudit(() -> JsonWriter.write(value)));
  }

  private static Response.Content json(int code, ContentBody body) {
    return new Response.Content(code, Encoding.JSON.mediaType(), List.of(), body, AuditObject.BODY);
  }

  static AuditObject jsonForAudit(Supplier<byte[]> json) {
    return new AuditObject.Json(() -> new ContentBody.Chunks(List.of(json.get())));
  }

  /// The `PartialObjectMetadata` of an object.
  static ObjectValue partialObjectMetadata(GroupVersionKind kind, ObjectValue object) {
    return ObjectValue.builder(3)
        .put("kind", kind.kind())
        .put("apiVersion", kind.apiVersion())
        .put("metadata", Metadata.of(object))
        .build();
  }

  /// Returns the `metadata` of the Status that reports a successful write of an object.
  public static ObjectValue statusMetadata(ObjectValue written, Set<EngineOption> engineOptions) {
    return written
        .at("metadata", "resourceVersion")
        .filter(_ -> engineOptions.contains(EngineOption.REPORTS_WRITTEN_VERSION))
        .map(version -> ObjectValue.of("resourceVersion", version))
        .orElse(ObjectValue.empty());
  }
}
