package io.binnacle.discovery;

import static io.binnacle.discovery.GnosticMessage.any;
import static io.binnacle.discovery.GnosticMessage.child;
import static io.binnacle.discovery.GnosticMessage.externalDocs;
import static io.binnacle.discovery.GnosticMessage.namedMessages;
import static io.binnacle.discovery.GnosticMessage.schemaOrFlag;
import static io.binnacle.discovery.GnosticMessage.wrap;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;

/// Encodes an OpenAPI 2 document as the protobuf messages of `gnostic`, as far as Kubernetes'
/// documents need them. The field numbers are those of gnostic's `OpenAPIv2.proto`. Pure.
final class OpenApiProtobuf {
  /// The field numbers of the HTTP methods in the message `PathItem`.
  private static final Map<String, Integer> METHODS =
      Map.of("get", 2, "put", 3, "post", 4, "delete", 5, "options", 6, "head", 7, "patch", 8);

  private OpenApiProtobuf() {}

  /// Encodes the members of a document other than `paths` and `definitions`.
  static byte[] otherMembers(ObjectValue document) {
    GnosticMessage message = new GnosticMessage();
    message.addText(1, document, "swagger");
    ObjectValue info = child(document, "info");
    GnosticMessage infoMessage = new GnosticMessage();
    infoMessage.addText(1, info, "title");
    infoMessage.addText(2, info, "version");
    message.addMessage(2, infoMessage);
    message.addMessage(
        10, namedMessages(1, child(document, "parameters"), item -> parameter((ObjectValue) item)));
    for (Value requirement : document.items("security")) {
      message.addMessage(
          12, namedMessages(1, (ObjectValue) requirement, _ -> new GnosticMessage()));
    }
    message.addMessage(
        13, namedMessages(1, child(document, "securityDefinitions"), OpenApiProtobuf::security));
    return message.toBytes();
  }

  /// Encodes paths as fields of the message `Paths`.
  static byte[] paths(ObjectValue paths) {
    return namedMessages(2, paths, OpenApiProtobuf::pathItem).toBytes();
  }

  /// Encodes schemas as fields of the message `Definitions`.
  static byte[] definitions(ObjectValue definitions) {
    return namedMessages(1, definitions, OpenApiProtobuf::schema).toBytes();
  }

  private static GnosticMessage security(Value value) {
    ObjectValue definition = (ObjectValue) value;
    GnosticMessage apiKey = new GnosticMessage();
    apiKey.addText(1, definition, "type");
    apiKey.addText(2, definition, "name");
    apiKey.addText(3, definition, "in");
    apiKey.addText(4, definition, "description");
    return wrap(2, apiKey);
  }

  private static GnosticMessage pathItem(Value value) {
    ObjectValue path = (ObjectValue) value;
    GnosticMessage item = new GnosticMessage();
    for (String name : path.names()) {
      if (METHODS.containsKey(name)) {
        item.addMessage(METHODS.getOrDefault(name, 0), operation(child(path, name)));
      }
    }
    path.items("parameters").forEach(p -> item.addMessage(9, parameterItem((ObjectValue) p)));
    return item;
  }

  private static GnosticMessage operation(ObjectValue operation) {
    GnosticMessage message = new GnosticMessage();
    message.addTexts(1, operation.items("tags"));
    message.addText(3, operation, "description");
    message.addText(5, operation, "operationId");
    message.addTexts(6, operation.items("produces"));
    message.addTexts(7, operation.items("consumes"));
    operation
        .items("parameters")
        .forEach(p -> message.addMessage(8, parameterItem((ObjectValue) p)));
    message.addMessage(
        9, namedMessages(1, child(operation, "responses"), OpenApiProtobuf::response));
    message.addTexts(10, operation.items("schemes"));
    message.addExtensions(13, operation);
    return message;
  }

  private static GnosticMessage parameterItem(ObjectValue parameter) {
    if (!parameter.has("$ref")) {
      return wrap(1, parameter(parameter));
    }
    GnosticMessage reference = new GnosticMessage();
    reference.addText(1, parameter, "$ref");
    return wrap(2, reference);
  }

  private static GnosticMessage parameter(ObjectValue parameter) {
    GnosticMessage message = new GnosticMessage();
    String place = parameter.text("in").orElse("");
    if (place.equals("body")) {
      message.addText(2, parameter, "name");
      message.addText(3, parameter, "in");
      message.addFlag(4, parameter, "required");
      message.addMessage(5, schema(child(parameter, "schema")));
      return wrap(1, message);
    }
    boolean query = place.equals("query");
    message.addFlag(1, parameter, "required");
    message.addText(2, parameter, "in");
    message.addText(3, parameter, "description");
    message.addText(4, parameter, "name");
    // Query parameters have the additional field `allowEmptyValue`, which shifts the field numbers
    // after it by one.
    message.addText(query ? 6 : 5, parameter, "type");
    message.addFlag(query ? 20 : 19, parameter, "uniqueItems");
    return wrap(2, wrap(query ? 3 : 4, message));
  }

  private static GnosticMessage response(Value value) {
    ObjectValue response = (ObjectValue) value;
    GnosticMessage message = new GnosticMessage();
    message.addText(1, response, "description");
    response.object("schema").ifPresent(schema -> message.addMessage(2, wrap(1, schema(schema))));
    return wrap(1, message);
  }

  private static GnosticMessage schema(Value value) {
    ObjectValue schema = (ObjectValue) value;
    GnosticMessage message = new GnosticMessage();
    for (int i = 0; i < schema.size(); i++) {
      addKeyword(message, schema.nameAt(i), schema.valueAt(i));
    }
    message.addExtensions(31, schema);
    return message;
  }

  /// Adds a keyword of a schema.
  private static void addKeyword(GnosticMessage message, String name, Value value) {
    switch (name) {
      case "$ref" -> message.addText(1, value);
      case "format" -> message.addText(2, value);
      case "title" -> message.addText(3, value);
      case "description" -> message.addText(4, value);
      case "multipleOf" -> message.addDecimal(6, value);
      case "maximum" -> message.addDecimal(7, value);
      case "exclusiveMaximum" -> message.addFlag(8, value);
      case "minimum" -> message.addDecimal(9, value);
      case "exclusiveMinimum" -> message.addFlag(10, value);
      case "maxLength" -> message.addInteger(11, value);
      case "minLength" -> message.addInteger(12, value);
      case "pattern" -> message.addText(13, value);
      case "maxItems" -> message.addInteger(14, value);
      case "minItems" -> message.addInteger(15, value);
      case "uniqueItems" -> message.addFlag(16, value);
      case "maxProperties" -> message.addInteger(17, value);
      case "minProperties" -> message.addInteger(18, value);
      case "required" -> message.addTexts(19, ((ListValue) value).items());
      case "enum" -> ((ListValue) value).forEach(item -> message.addMessage(20, any(item)));
      case "additionalProperties" ->
          message.addMessage(21, schemaOrFlag(value, OpenApiProtobuf::schema));
      case "type" -> {
        GnosticMessage type = new GnosticMessage();
        type.addText(1, value);
        message.addMessage(22, type);
      }
      case "items" -> message.addMessage(23, wrap(1, schema(value)));
      case "properties" ->
          message.addMessage(25, namedMessages(1, (ObjectValue) value, OpenApiProtobuf::schema));
      case "externalDocs" -> message.addMessage(29, externalDocs((ObjectValue) value));
      case "example" -> message.addMessage(30, any(value));
      // Kubernetes' document has no other keywords, apart from extensions.
      default -> {}
    }
  }
}
