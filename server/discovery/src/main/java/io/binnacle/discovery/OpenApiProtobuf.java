package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
    Message message = new Message();
    message.addText(1, document, "swagger");
    ObjectValue info = child(document, "info");
    Message infoMessage = new Message();
    infoMessage.addText(1, info, "title");
    infoMessage.addText(2, info, "version");
    message.addMessage(2, infoMessage);
    message.addMessage(
        10, namedMessages(1, child(document, "parameters"), item -> parameter((ObjectValue) item)));
    for (Value requirement : document.items("security")) {
      message.addMessage(12, namedMessages(1, (ObjectValue) requirement, _ -> new Message()));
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

  private interface Encoder {
    Message encode(Value value);
  }

  /// Encodes each member of an object as a message with a name and a value.
  private static Message namedMessages(int fieldNumber, ObjectValue members, Encoder encoder) {
    Message messages = new Message();
    for (String name : members.names()) {
      Message pair = new Message();
      pair.addText(1, name);
      pair.addMessage(2, encoder.encode(members.get(name).orElseThrow()));
      messages.addMessage(fieldNumber, pair);
    }
    return messages;
  }

  private static Message security(Value value) {
    ObjectValue definition = (ObjectValue) value;
    Message apiKey = new Message();
    apiKey.addText(1, definition, "type");
    apiKey.addText(2, definition, "name");
    apiKey.addText(3, definition, "in");
    apiKey.addText(4, definition, "description");
    return wrap(2, apiKey);
  }

  private static Message pathItem(Value value) {
    ObjectValue path = (ObjectValue) value;
    Message item = new Message();
    for (String name : path.names()) {
      if (METHODS.containsKey(name)) {
        item.addMessage(METHODS.getOrDefault(name, 0), operation(child(path, name)));
      }
    }
    path.items("parameters").forEach(p -> item.addMessage(9, parameterItem((ObjectValue) p)));
    return item;
  }

  private static Message operation(ObjectValue operation) {
    Message message = new Message();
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

  private static Message parameterItem(ObjectValue parameter) {
    if (!parameter.has("$ref")) {
      return wrap(1, parameter(parameter));
    }
    Message reference = new Message();
    reference.addText(1, parameter, "$ref");
    return wrap(2, reference);
  }

  private static Message parameter(ObjectValue parameter) {
    Message message = new Message();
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

  private static Message response(Value value) {
    ObjectValue response = (ObjectValue) value;
    Message message = new Message();
    message.addText(1, response, "description");
    response.object("schema").ifPresent(schema -> message.addMessage(2, wrap(1, schema(schema))));
    return wrap(1, message);
  }

  private static Message schema(Value value) {
    ObjectValue schema = (ObjectValue) value;
    Message message = new Message();
    for (int i = 0; i < schema.size(); i++) {
      message.addKeyword(schema.nameAt(i), schema.valueAt(i));
    }
    message.addExtensions(31, schema);
    return message;
  }

  private static Message schemaOrFlag(Value value) {
    if (value instanceof ObjectValue schema) {
      return wrap(1, schema(schema));
    }
    Message message = new Message();
    message.addFlag(2, value);
    return message;
  }

  /// Encodes any value as YAML, of which JSON is a subset.
  private static Message any(Value value) {
    Message any = new Message();
    any.addText(2, JsonWriter.text(value) + "\n");
    return any;
  }

  private static Message wrap(int fieldNumber, Message inner) {
    Message outer = new Message();
    outer.addMessage(fieldNumber, inner);
    return outer;
  }

  private static ObjectValue child(ObjectValue object, String name) {
    return object.object(name).orElse(ObjectValue.empty());
  }

  /// A protobuf message under construction.
  private static final class Message {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    byte[] toBytes() {
      return bytes.toByteArray();
    }

    /// Adds a keyword of a schema.
    void addKeyword(String name, Value value) {
      switch (name) {
        case "$ref" -> addText(1, value);
        case "format" -> addText(2, value);
        case "title" -> addText(3, value);
        case "description" -> addText(4, value);
        case "multipleOf" -> addDecimal(6, value);
        case "maximum" -> addDecimal(7, value);
        case "exclusiveMaximum" -> addFlag(8, value);
        case "minimum" -> addDecimal(9, value);
        case "exclusiveMinimum" -> addFlag(10, value);
        case "maxLength" -> addInteger(11, value);
        case "minLength" -> addInteger(12, value);
        case "pattern" -> addText(13, value);
        case "maxItems" -> addInteger(14, value);
        case "minItems" -> addInteger(15, value);
        case "uniqueItems" -> addFlag(16, value);
        case "maxProperties" -> addInteger(17, value);
        case "minProperties" -> addInteger(18, value);
        case "required" -> addTexts(19, ((ListValue) value).items());
        case "enum" -> ((ListValue) value).forEach(item -> addMessage(20, any(item)));
        case "additionalProperties" -> addMessage(21, schemaOrFlag(value));
        case "type" -> {
          Message type = new Message();
          type.addText(1, value);
          addMessage(22, type);
        }
        case "items" -> addMessage(23, wrap(1, schema(value)));
        case "properties" ->
            addMessage(25, namedMessages(1, (ObjectValue) value, OpenApiProtobuf::schema));
        case "externalDocs" -> {
          Message documentation = new Message();
          documentation.addText(1, (ObjectValue) value, "description");
          documentation.addText(2, (ObjectValue) value, "url");
          addMessage(29, documentation);
        }
        case "example" -> addMessage(30, any(value));
        // Kubernetes' document has no other keywords, apart from extensions.
        default -> {}
      }
    }

    void addExtensions(int fieldNumber, ObjectValue object) {
      for (String name : object.names()) {
        if (name.startsWith("x-")) {
          Message pair = new Message();
          pair.addText(1, name);
          pair.addMessage(2, any(object.get(name).orElseThrow()));
          addMessage(fieldNumber, pair);
        }
      }
    }

    void addTexts(int fieldNumber, List<Value> values) {
      for (Value value : values) {
        if (value instanceof TextValue text) {
          addText(fieldNumber, text.text());
        }
      }
    }

    void addText(int fieldNumber, ObjectValue from, String name) {
      from.get(name).ifPresent(value -> addText(fieldNumber, value));
    }

    /// Adds a text unless it is empty: protobuf omits default values.
    void addText(int fieldNumber, Value value) {
      if (value instanceof TextValue text && !text.text().isEmpty()) {
        addText(fieldNumber, text.text());
      }
    }

    /// Adds a flag unless it is false.
    void addFlag(int fieldNumber, Value value) {
      if (value.equals(BoolValue.TRUE)) {
        bytes.writeBytes(ProtobufWriter.trueField(fieldNumber));
      }
    }

    /// Adds an integer unless it is 0.
    void addInteger(int fieldNumber, Value value) {
      if (value instanceof NumberValue.IntegerNumber(long integer) && integer != 0) {
        bytes.writeBytes(ProtobufWriter.integerField(fieldNumber, integer));
      }
    }

    /// Adds a number as a `double` unless it is 0.
    void addDecimal(int fieldNumber, Value value) {
      double decimal =
          switch (value) {
            case NumberValue.IntegerNumber integer -> integer.number();
            case NumberValue.FloatNumber floating -> floating.number();
            default -> 0;
          };
      if (decimal != 0) {
        bytes.writeBytes(ProtobufWriter.doubleField(fieldNumber, decimal));
      }
    }

    void addText(int fieldNumber, String text) {
      addDelimited(fieldNumber, text.getBytes(StandardCharsets.UTF_8));
    }

    void addFlag(int fieldNumber, ObjectValue from, String name) {
      from.get(name).ifPresent(value -> addFlag(fieldNumber, value));
    }

    void addMessage(int fieldNumber, Message inner) {
      addDelimited(fieldNumber, inner.toBytes());
    }

    private void addDelimited(int fieldNumber, byte[] content) {
      bytes.writeBytes(ProtobufWriter.fieldHead(fieldNumber, content.length));
      bytes.writeBytes(content);
    }
  }
}
