package io.binnacle.discovery;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.kernel.exchange.AuditObject;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.DocumentFormat;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/// An encoded discovery document with its ETag. Immutable.
final class CachedDocument {
  private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
  private static final String DISCOVERY_LIST = "io.k8s.api.apidiscovery.v2.APIGroupDiscoveryList";

  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

  /// The parameters of the media type of aggregated discovery.
  private static final String AGGREGATED = ";g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

  /// By hash: most documents are the same for all servers of the process.
  private static final BoundedCache<String, CachedDocument> SHARED = BoundedCache.whileReferenced();

  private final byte[] bytes;
  private final EntityTag tag;

  private CachedDocument(byte[] bytes, EntityTag tag) {
    this.bytes = bytes;
    this.tag = tag;
  }

  static CachedDocument of(Value value) {
    byte[] json = JsonWriter.write(value);
    byte[] bytes = Arrays.copyOf(json, json.length + 1);
    bytes[json.length] = '\n';
    String hash = hash(json);
    return SHARED.getWithoutWaiting(hash, () -> new CachedDocument(bytes, new EntityTag(hash)));
  }

  /// Returns the SHA-512 hash of a document in hexadecimal, for its ETag.
  static String hash(byte[] content) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-512").digest(content);
      return HexFormat.of().formatHex(digest).toUpperCase(Locale.ROOT);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-512", e);
    }
  }

  Response.Content as(DocumentFormat format, SchemaSet schemas) {
    return new Response.Content(200, mediaType(format), encode(format, schemas))
        .withAuditObject(format == DocumentFormat.JSON ? AuditObject.BODY : jsonForAudit());
  }

  /// Returns the document of aggregated discovery, which caches may keep, or 304 Not Modified.
  Response asAggregated(RawRequest request, DocumentFormat format, SchemaSet schemas) {
    Response.Content answer =
        tag.answer(request, mediaType(format) + AGGREGATED, () -> List.of(encode(format, schemas)))
            .withHeaders(List.of(new Header("Cache-Control", "public")));
    return answer.status() == 200 ? answer.withAuditObject(jsonForAudit()) : answer;
  }

  private AuditObject jsonForAudit() {
    return new AuditObject.Json(() -> new ContentBody.Chunks(List.of(bytes)));
  }

  private static String mediaType(DocumentFormat format) {
    return switch (format) {
      case JSON, INDENTED -> "application/json";
      case YAML -> "application/yaml";
      case PROTOBUF -> PROTOBUF;
    };
  }

  private byte[] encode(DocumentFormat format, SchemaSet schemas) {
    return switch (format) {
      case JSON -> bytes;
      case INDENTED -> JsonWriter.pretty(JsonReader.readStored(bytes));
      case YAML -> YamlWriter.write(JsonReader.readStored(bytes));
      case PROTOBUF -> protobuf(JsonReader.readStored(bytes), schemas);
    };
  }

  private static byte[] protobuf(ObjectValue value, SchemaSet schemas) {
    String kind = value.text("kind").orElseThrow();
    StructSchema schema =
        schemas.get(kind.equals("APIGroupDiscoveryList") ? DISCOVERY_LIST : META + kind);
    byte[] message = ProtobufWriter.message(value, schema);
    ByteArrayOutputStream envelope = new ByteArrayOutputStream();
    envelope.writeBytes(
        ProtobufWriter.envelopeHead(value.text("apiVersion").orElse(""), kind, message.length));
    envelope.writeBytes(message);
    envelope.writeBytes(ProtobufWriter.envelopeTail());
    return envelope.toByteArray();
  }
}
