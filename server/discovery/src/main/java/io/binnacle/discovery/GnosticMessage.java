package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A message of `gnostic`, the protobuf form of OpenAPI, under construction. Not thread-safe.
final class GnosticMessage {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  byte[] toBytes() {
    return bytes.toByteArray();
  }

  void addExtensions(int fieldNumber, ObjectValue object) {
    for (String name : object.names()) {
      if (name.startsWith("x-")) {
        addNamed(fieldNumber, name, any(object.get(name).orElseThrow()));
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
    if (value instanceof NumberValue number && number.asDouble() != 0) {
      addChoice(fieldNumber, number);
    }
  }

  void addText(int fieldNumber, String text) {
    addDelimited(fieldNumber, text.getBytes(StandardCharsets.UTF_8));
  }

  void addFlag(int fieldNumber, ObjectValue from, String name) {
    from.get(name).ifPresent(value -> addFlag(fieldNumber, value));
  }

  void addMessage(int fieldNumber, GnosticMessage inner) {
    addDelimited(fieldNumber, inner.toBytes());
  }

  private void addNamed(int fieldNumber, String name, GnosticMessage value) {
    GnosticMessage pair = new GnosticMessage();
    pair.addText(1, name);
    pair.addMessage(2, value);
    addMessage(fieldNumber, pair);
  }

  private void addDelimited(int fieldNumber, byte[] content) {
    bytes.writeBytes(ProtobufWriter.fieldHead(fieldNumber, content.length));
    bytes.writeBytes(content);
  }

  interface Encoder {
    GnosticMessage encode(Value value);
  }

  /// Encodes each member of an object as a message with a name and a value.
  static GnosticMessage namedMessages(int fieldNumber, ObjectValue members, Encoder encoder) {
    GnosticMessage messages = new GnosticMessage();
    for (String name : members.names()) {
      messages.addNamed(fieldNumber, name, encoder.encode(members.get(name).orElseThrow()));
    }
    return messages;
  }

  /// Encodes any value as YAML, of which JSON is a subset.
  static GnosticMessage any(Value value) {
    GnosticMessage any = new GnosticMessage();
    any.addText(2, JsonWriter.text(value) + "\n");
    return any;
  }

  static GnosticMessage wrap(int fieldNumber, GnosticMessage inner) {
    GnosticMessage outer = new GnosticMessage();
    outer.addMessage(fieldNumber, inner);
    return outer;
  }

  static ObjectValue child(ObjectValue object, String name) {
    return object.object(name).orElse(ObjectValue.empty());
  }

  /// Adds a member of a `oneof`, which is present even with a default value.
  void addChoice(int fieldNumber, Value value) {
    switch (value) {
      case TextValue(String text) -> addText(fieldNumber, text);
      case BoolValue flag ->
          bytes.writeBytes(
              ProtobufWriter.integerField(fieldNumber, flag == BoolValue.TRUE ? 1 : 0));
      case NumberValue number ->
          bytes.writeBytes(ProtobufWriter.doubleField(fieldNumber, number.asDouble()));
      default -> throw new IllegalArgumentException("not a scalar: " + value);
    }
  }

  /// Encodes the schema or the flag of `additionalProperties`.
  static GnosticMessage schemaOrFlag(Value value, Encoder schemas) {
    if (value instanceof ObjectValue) {
      return wrap(1, schemas.encode(value));
    }
    GnosticMessage message = new GnosticMessage();
    message.addChoice(2, value);
    return message;
  }

  static GnosticMessage externalDocs(ObjectValue documentation) {
    GnosticMessage message = new GnosticMessage();
    message.addText(1, documentation, "description");
    message.addText(2, documentation, "url");
    return message;
  }
}
