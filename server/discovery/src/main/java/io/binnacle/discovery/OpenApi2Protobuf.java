package io.binnacle.discovery;

import static io.binnacle.discovery.GnosticEncoder.ANY;
import static io.binnacle.discovery.GnosticEncoder.DECIMAL;
import static io.binnacle.discovery.GnosticEncoder.EXTERNAL_DOCS;
import static io.binnacle.discovery.GnosticEncoder.FLAG;
import static io.binnacle.discovery.GnosticEncoder.INTEGER;
import static io.binnacle.discovery.GnosticEncoder.TEXT;
import static io.binnacle.discovery.GnosticEncoder.TEXTS;
import static io.binnacle.discovery.GnosticEncoder.TEXT_ITEM;
import static io.binnacle.discovery.GnosticEncoder.byValue;
import static io.binnacle.discovery.GnosticEncoder.extensions;
import static io.binnacle.discovery.GnosticEncoder.field;
import static io.binnacle.discovery.GnosticEncoder.list;
import static io.binnacle.discovery.GnosticEncoder.message;
import static io.binnacle.discovery.GnosticEncoder.named;
import static io.binnacle.discovery.GnosticEncoder.optional;
import static io.binnacle.discovery.GnosticEncoder.orEmpty;
import static io.binnacle.discovery.GnosticEncoder.orFlag;
import static io.binnacle.discovery.GnosticEncoder.orReference;
import static io.binnacle.discovery.GnosticEncoder.repeated;
import static io.binnacle.discovery.GnosticEncoder.required;
import static io.binnacle.discovery.GnosticEncoder.sparse;
import static io.binnacle.discovery.GnosticEncoder.wrap;

import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.discovery.GnosticEncoder.Message;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The OpenAPI 2 document in protobuf, which Go clients ask for. The tables have the fields of
/// gnostic's `OpenAPIv2.proto` that Kubernetes' documents need.
record OpenApi2Protobuf() implements OpenApi2Encoding {
  static final String MEDIA_TYPE = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

  // Field numbers of the message `Document`.
  private static final int PATHS = 8;
  private static final int DEFINITIONS = 9;

  private static final Message SCHEMA = byValue(_ -> OpenApi2Protobuf.KEYWORDS);

  private static final Message KEYWORDS =
      message(
          sparse(
              field("$ref", 1, TEXT),
              field("format", 2, TEXT),
              field("title", 3, TEXT),
              field("description", 4, TEXT),
              field("multipleOf", 6, DECIMAL),
              field("maximum", 7, DECIMAL),
              field("exclusiveMaximum", 8, FLAG),
              field("minimum", 9, DECIMAL),
              field("exclusiveMinimum", 10, FLAG),
              field("maxLength", 11, INTEGER),
              field("minLength", 12, INTEGER),
              field("pattern", 13, TEXT),
              field("maxItems", 14, INTEGER),
              field("minItems", 15, INTEGER),
              field("uniqueItems", 16, FLAG),
              field("maxProperties", 17, INTEGER),
              field("minProperties", 18, INTEGER),
              field("required", 19, TEXTS),
              field("enum", 20, repeated(ANY)),
              field("additionalProperties", 21, orFlag(SCHEMA)),
              field("type", 22, wrap(1, TEXT)),
              field("items", 23, wrap(1, SCHEMA)),
              field("properties", 25, named(1, SCHEMA)),
              field("externalDocs", 29, EXTERNAL_DOCS),
              field("example", 30, ANY)),
          extensions(31));

  private static final Message BODY_PARAMETER =
      message(
          field("name", 2, TEXT),
          field("in", 3, TEXT),
          field("required", 4, FLAG),
          required("schema", 5, SCHEMA));

  private static final Message URL_PARAMETER =
      message(
          field("required", 1, FLAG),
          field("in", 2, TEXT),
          field("description", 3, TEXT),
          field("name", 4, TEXT));

  /// The additional field `allowEmptyValue` shifts the field numbers after it by one.
  private static final Message QUERY_PARAMETER =
      message(URL_PARAMETER, field("type", 6, TEXT), field("uniqueItems", 20, FLAG));

  private static final Message PATH_PARAMETER =
      message(URL_PARAMETER, field("type", 5, TEXT), field("uniqueItems", 19, FLAG));

  private static final Message PARAMETER = byValue(OpenApi2Protobuf::parameter);

  private static final Message PARAMETER_ITEM = orReference(PARAMETER, field("$ref", 1, TEXT));

  private static final Message RESPONSE =
      message(field("description", 1, TEXT), optional("schema", 2, wrap(1, SCHEMA)));

  private static final Message OPERATION =
      message(
          list("tags", 1, TEXT_ITEM),
          field("description", 3, TEXT),
          field("operationId", 5, TEXT),
          list("produces", 6, TEXT_ITEM),
          list("consumes", 7, TEXT_ITEM),
          list("parameters", 8, PARAMETER_ITEM),
          required("responses", 9, named(1, wrap(1, RESPONSE))),
          list("schemes", 10, TEXT_ITEM),
          extensions(13));

  private static final Message PATH_ITEM =
      message(
          sparse(
              field("get", 2, orEmpty(OPERATION)),
              field("put", 3, orEmpty(OPERATION)),
              field("post", 4, orEmpty(OPERATION)),
              field("delete", 5, orEmpty(OPERATION)),
              field("options", 6, orEmpty(OPERATION)),
              field("head", 7, orEmpty(OPERATION)),
              field("patch", 8, orEmpty(OPERATION))),
          list("parameters", 9, PARAMETER_ITEM));

  private static final Message API_KEY =
      message(
          field("type", 1, TEXT),
          field("name", 2, TEXT),
          field("in", 3, TEXT),
          field("description", 4, TEXT));

  private static final Message OTHER_MEMBERS =
      message(
          field("swagger", 1, TEXT),
          required("info", 2, message(field("title", 1, TEXT), field("version", 2, TEXT))),
          required("parameters", 10, named(1, PARAMETER)),
          field("security", 12, repeated(named(1, message()))),
          required("securityDefinitions", 13, named(1, wrap(2, API_KEY))));

  @Override
  public String mediaType() {
    return MEDIA_TYPE;
  }

  @Override
  public Part encodePart(ObjectValue paths, ObjectValue definitions) {
    return new Part(named(2, PATH_ITEM).encode(paths), named(1, SCHEMA).encode(definitions));
  }

  @Override
  public List<byte[]> document(ObjectValue otherMembers, List<Part> parts) {
    List<byte[]> chunks = new ArrayList<>();
    chunks.add(OTHER_MEMBERS.encode(otherMembers));
    addMessage(PATHS, parts, Part::paths, chunks);
    addMessage(DEFINITIONS, parts, Part::definitions, chunks);
    return chunks;
  }

  private static Message parameter(Value parameter) {
    return switch (((ObjectValue) parameter).text("in").orElse("")) {
      case "body" -> wrap(1, BODY_PARAMETER);
      case "query" -> wrap(2, wrap(3, QUERY_PARAMETER));
      default -> wrap(2, wrap(4, PATH_PARAMETER));
    };
  }

  private static void addMessage(
      int fieldNumber, List<Part> parts, Function<Part, byte[]> fields, List<byte[]> chunks) {
    List<byte[]> encodedParts = parts.stream().map(fields).toList();
    int length = encodedParts.stream().mapToInt(part -> part.length).sum();
    chunks.add(ProtobufWriter.fieldHead(fieldNumber, length));
    chunks.addAll(encodedParts);
  }
}
