package io.binnacle.discovery;

import static io.binnacle.discovery.GnosticEncoder.ANY;
import static io.binnacle.discovery.GnosticEncoder.CHOICE;
import static io.binnacle.discovery.GnosticEncoder.DECIMAL;
import static io.binnacle.discovery.GnosticEncoder.EXTERNAL_DOCS;
import static io.binnacle.discovery.GnosticEncoder.FLAG;
import static io.binnacle.discovery.GnosticEncoder.INTEGER;
import static io.binnacle.discovery.GnosticEncoder.TEXT;
import static io.binnacle.discovery.GnosticEncoder.TEXTS;
import static io.binnacle.discovery.GnosticEncoder.byValue;
import static io.binnacle.discovery.GnosticEncoder.extensions;
import static io.binnacle.discovery.GnosticEncoder.field;
import static io.binnacle.discovery.GnosticEncoder.message;
import static io.binnacle.discovery.GnosticEncoder.named;
import static io.binnacle.discovery.GnosticEncoder.orFlag;
import static io.binnacle.discovery.GnosticEncoder.orReference;
import static io.binnacle.discovery.GnosticEncoder.repeated;
import static io.binnacle.discovery.GnosticEncoder.required;
import static io.binnacle.discovery.GnosticEncoder.sparse;
import static io.binnacle.discovery.GnosticEncoder.wrap;

import io.binnacle.discovery.GnosticEncoder.Message;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// Encodes an OpenAPI 3 document as the protobuf messages of `gnostic`, as far as Kubernetes'
/// documents need them. The field numbers are those of gnostic's `OpenAPIv3.proto`. Pure.
final class OpenApi3Protobuf {
  static final String MEDIA_TYPE = "application/com.github.proto-openapi.spec.v3.v1.0+protobuf";

  private static final Message SCHEMA = byValue(_ -> OpenApi3Protobuf.KEYWORDS);

  private static final Message SCHEMA_OR_REFERENCE =
      orReference(SCHEMA, message(field("$ref", 1, TEXT), field("description", 3, TEXT)));

  private static final Message KEYWORDS =
      message(
          sparse(
              field("nullable", 1, FLAG),
              field("externalDocs", 6, EXTERNAL_DOCS),
              field("example", 7, ANY),
              field("title", 9, TEXT),
              field("multipleOf", 10, DECIMAL),
              field("maximum", 11, DECIMAL),
              field("exclusiveMaximum", 12, FLAG),
              field("minimum", 13, DECIMAL),
              field("exclusiveMinimum", 14, FLAG),
              field("maxLength", 15, INTEGER),
              field("minLength", 16, INTEGER),
              field("pattern", 17, TEXT),
              field("maxItems", 18, INTEGER),
              field("minItems", 19, INTEGER),
              field("uniqueItems", 20, FLAG),
              field("maxProperties", 21, INTEGER),
              field("minProperties", 22, INTEGER),
              field("required", 23, TEXTS),
              field("enum", 24, repeated(ANY)),
              field("type", 25, TEXT),
              field("allOf", 26, repeated(SCHEMA_OR_REFERENCE)),
              field("oneOf", 27, repeated(SCHEMA_OR_REFERENCE)),
              field("anyOf", 28, repeated(SCHEMA_OR_REFERENCE)),
              field("not", 29, SCHEMA),
              field("items", 30, wrap(1, SCHEMA_OR_REFERENCE)),
              field("properties", 31, named(1, SCHEMA_OR_REFERENCE)),
              field("additionalProperties", 32, orFlag(SCHEMA_OR_REFERENCE)),
              field("default", 33, byValue(OpenApi3Protobuf::defaultValue)),
              field("description", 34, TEXT),
              field("format", 35, TEXT)),
          extensions(36));

  private static final Message PARAMETER =
      message(
          field("name", 1, TEXT),
          field("in", 2, TEXT),
          field("description", 3, TEXT),
          field("required", 4, FLAG),
          required("schema", 10, SCHEMA_OR_REFERENCE));

  private static final Message MEDIA_TYPES = named(1, required("schema", 1, SCHEMA_OR_REFERENCE));

  private static final Message REQUEST_BODY =
      message(required("content", 2, MEDIA_TYPES), field("required", 3, FLAG));

  private static final Message RESPONSE =
      message(field("description", 1, TEXT), field("content", 3, MEDIA_TYPES));

  private static final Message OPERATION =
      message(
          field("tags", 1, TEXTS),
          field("description", 3, TEXT),
          field("operationId", 5, TEXT),
          field("parameters", 6, repeated(wrap(1, PARAMETER))),
          field("requestBody", 7, wrap(1, REQUEST_BODY)),
          required("responses", 8, named(2, wrap(1, RESPONSE))),
          extensions(13));

  private static final Message PATH_ITEM =
      message(
          sparse(
              field("get", 4, OPERATION),
              field("put", 5, OPERATION),
              field("post", 6, OPERATION),
              field("delete", 7, OPERATION),
              field("options", 8, OPERATION),
              field("head", 9, OPERATION),
              field("patch", 10, OPERATION)),
          field("parameters", 13, repeated(wrap(1, PARAMETER))));

  private static final Message SECURITY_SCHEME =
      message(
          field("type", 1, TEXT),
          field("description", 2, TEXT),
          field("name", 3, TEXT),
          field("in", 4, TEXT));

  private static final Message COMPONENTS =
      message(
          field("schemas", 1, named(1, SCHEMA_OR_REFERENCE)),
          field("securitySchemes", 7, named(1, wrap(1, SECURITY_SCHEME))));

  private static final Message DOCUMENT =
      message(
          field("openapi", 1, TEXT),
          required("info", 2, message(field("title", 1, TEXT), field("version", 6, TEXT))),
          required("paths", 4, named(1, PATH_ITEM)),
          required("components", 5, COMPONENTS));

  private OpenApi3Protobuf() {}

  static byte[] encode(ObjectValue document) {
    return DOCUMENT.encode(document);
  }

  /// The message stays empty for an object or a list, which it cannot hold.
  private static Message defaultValue(Value value) {
    return switch (value) {
      case NumberValue _ -> wrap(1, CHOICE);
      case BoolValue _ -> wrap(2, CHOICE);
      case TextValue _ -> wrap(3, CHOICE);
      default -> message();
    };
  }
}
