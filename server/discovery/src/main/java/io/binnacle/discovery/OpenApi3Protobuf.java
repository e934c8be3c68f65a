package io.binnacle.discovery;

import static io.binnacle.discovery.GnosticMessage.any;
import static io.binnacle.discovery.GnosticMessage.child;
import static io.binnacle.discovery.GnosticMessage.externalDocs;
import static io.binnacle.discovery.GnosticMessage.namedMessages;
import static io.binnacle.discovery.GnosticMessage.schemaOrFlag;
import static io.binnacle.discovery.GnosticMessage.wrap;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Map;

/// Encodes an OpenAPI 3 document as the protobuf messages of `gnostic`, as far as Kubernetes'
/// documents need them. The field numbers are those of gnostic's `OpenAPIv3.proto`. Pure.
final class OpenApi3Protobuf {
  static final String MEDIA_TYPE = "application/com.github.proto-openapi.spec.v3.v1.0+protobuf";

  /// The field numbers of the HTTP methods in the message `PathItem`.
  private static final Map<String, Integer> METHODS =
      Map.of("get", 4, "put", 5, "post", 6, "delete", 7, "options", 8, "head", 9, "patch", 10);

  private OpenApi3Protobuf() {}

  static byte[] encode(ObjectValue document) {
    GnosticMessage info = new GnosticMessage();
    info.addText(1, child(document, "info"), "title");
    info.addText(6, child(document, "info"), "version");

    GnosticMessage components = new GnosticMessage();
    document
        .object("components", "schemas")
        .ifPresent(schemas -> components.addMessage(1, namedSchemas(schemas)));
    document
        .object("components", "securitySchemes")
        .ifPresent(
            schemes ->
                components.addMessage(
                    7, namedMessages(1, schemes, OpenApi3Protobuf::securityScheme)));

    GnosticMessage message = new GnosticMessage();
    message.addText(1, document, "openapi");
    message.addMessage(2, info);
    message.addMessage(4, namedMessages(1, child(document, "paths"), OpenApi3Protobuf::pathItem));
    message.addMessage(5, components);
    return message.toBytes();
  }

  private static GnosticMessage securityScheme(Value value) {
    ObjectValue scheme = (ObjectValue) value;
    GnosticMessage message = new GnosticMessage();
    message.addText(1, scheme, "type");
    message.addText(2, scheme, "description");
    message.addText(3, scheme, "name");
    message.addText(4, scheme, "in");
    return wrap(1, message);
  }

  private static GnosticMessage pathItem(Value value) {
    ObjectValue path = (ObjectValue) value;
    GnosticMessage message = new GnosticMessage();
    for (String name : path.names()) {
      if (METHODS.containsKey(name)) {
        message.addMessage(METHODS.getOrDefault(name, 0), operation(child(path, name)));
      }
    }
    path.objects("parameters").forEach(each -> message.addMessage(13, parameter(each)));
    return message;
  }

  private static GnosticMessage operation(ObjectValue operation) {
    GnosticMessage message = new GnosticMessage();
    message.addTexts(1, operation.items("tags"));
    message.addText(3, operation, "description");
    message.addText(5, operation, "operationId");
    operation.objects("parameters").forEach(each -> message.addMessage(6, parameter(each)));
    operation.object("requestBody").ifPresent(body -> message.addMessage(7, requestBody(body)));
    message.addMessage(
        8, namedMessages(2, child(operation, "responses"), OpenApi3Protobuf::response));
    message.addExtensions(13, operation);
    return message;
  }

  private static GnosticMessage parameter(ObjectValue parameter) {
    GnosticMessage message = new GnosticMessage();
    message.addText(1, parameter, "name");
    message.addText(2, parameter, "in");
    message.addText(3, parameter, "description");
    message.addFlag(4, parameter, "required");
    message.addMessage(10, schemaOrReference(child(parameter, "schema")));
    return wrap(1, message);
  }

  private static GnosticMessage requestBody(ObjectValue body) {
    GnosticMessage message = new GnosticMessage();
    message.addMessage(2, mediaTypes(child(body, "content")));
    message.addFlag(3, body, "required");
    return wrap(1, message);
  }

  private static GnosticMessage response(Value value) {
    ObjectValue response = (ObjectValue) value;
    GnosticMessage message = new GnosticMessage();
    message.addText(1, response, "description");
    response.object("content").ifPresent(content -> message.addMessage(3, mediaTypes(content)));
    return wrap(1, message);
  }

  private static GnosticMessage mediaTypes(ObjectValue content) {
    return namedMessages(
        1, content, type -> wrap(1, schemaOrReference(child((ObjectValue) type, "schema"))));
  }

  private static GnosticMessage namedSchemas(ObjectValue schemas) {
    return namedMessages(1, schemas, OpenApi3Protobuf::schemaOrReference);
  }

  private static GnosticMessage schemaOrReference(Value value) {
    ObjectValue schema = (ObjectValue) value;
    if (!schema.has("$ref")) {
      return wrap(1, schema(schema));
    }
    GnosticMessage reference = new GnosticMessage();
    reference.addText(1, schema, "$ref");
    reference.addText(3, schema, "description");
    return wrap(2, reference);
  }

  private static GnosticMessage schema(ObjectValue schema) {
    GnosticMessage message = new GnosticMessage();
    for (int i = 0; i < schema.size(); i++) {
      addKeyword(message, schema.nameAt(i), schema.valueAt(i));
    }
    message.addExtensions(36, schema);
    return message;
  }

  private static void addKeyword(GnosticMessage message, String name, Value value) {
    switch (name) {
      case "nullable" -> message.addFlag(1, value);
      case "externalDocs" -> message.addMessage(6, externalDocs((ObjectValue) value));
      case "example" -> message.addMessage(7, any(value));
      case "title" -> message.addText(9, value);
      case "multipleOf" -> message.addDecimal(10, value);
      case "maximum" -> message.addDecimal(11, value);
      case "exclusiveMaximum" -> message.addFlag(12, value);
      case "minimum" -> message.addDecimal(13, value);
      case "exclusiveMinimum" -> message.addFlag(14, value);
      case "maxLength" -> message.addInteger(15, value);
      case "minLength" -> message.addInteger(16, value);
      case "pattern" -> message.addText(17, value);
      case "maxItems" -> message.addInteger(18, value);
      case "minItems" -> message.addInteger(19, value);
      case "uniqueItems" -> message.addFlag(20, value);
      case "maxProperties" -> message.addInteger(21, value);
      case "minProperties" -> message.addInteger(22, value);
      case "required" -> message.addTexts(23, ((ListValue) value).items());
      case "enum" -> ((ListValue) value).forEach(item -> message.addMessage(24, any(item)));
      case "type" -> message.addText(25, value);
      case "allOf" -> addSchemas(message, 26, value);
      case "oneOf" -> addSchemas(message, 27, value);
      case "anyOf" -> addSchemas(message, 28, value);
      case "not" -> message.addMessage(29, schema((ObjectValue) value));
      case "items" -> message.addMessage(30, wrap(1, schemaOrReference(value)));
      case "properties" -> message.addMessage(31, namedSchemas((ObjectValue) value));
      case "additionalProperties" ->
          message.addMessage(32, schemaOrFlag(value, OpenApi3Protobuf::schemaOrReference));
      case "default" -> message.addMessage(33, defaultValue(value));
      case "description" -> message.addText(34, value);
      case "format" -> message.addText(35, value);
      // Kubernetes' documents have no other keywords, apart from extensions.
      default -> {}
    }
  }

  private static void addSchemas(GnosticMessage message, int fieldNumber, Value schemas) {
    ((ListValue) schemas).forEach(each -> message.addMessage(fieldNumber, schemaOrReference(each)));
  }

  /// The message stays empty for an object or a list, which it cannot hold.
  private static GnosticMessage defaultValue(Value value) {
    GnosticMessage message = new GnosticMessage();
    switch (value) {
      case NumberValue _ -> message.addChoice(1, value);
      case BoolValue _ -> message.addChoice(2, value);
      case TextValue _ -> message.addChoice(3, value);
      default -> {}
    }
    return message;
  }
}
