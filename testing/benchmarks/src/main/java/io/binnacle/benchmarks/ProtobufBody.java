package io.binnacle.benchmarks;

import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// Encodes an object as the protobuf body that a Go client would send. Supports only the parts of
/// the format that the benchmarks' pods need. An instance collects the fields of one message.
final class ProtobufBody {
  /// The wire type of texts and messages; that of numbers is 0.
  private static final int LENGTH_DELIMITED = 2;

  private static final byte[] MAGIC = {'k', '8', 's', 0};

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private ProtobufBody() {}

  /// Encodes the object in the envelope `runtime.Unknown`: the magic bytes, then a message with the
  /// type and the object.
  static byte[] of(ObjectValue object, StructSchema schema) {
    ProtobufBody type = new ProtobufBody();
    type.writeBytes(1, utf8(object.text("apiVersion").orElseThrow()));
    type.writeBytes(2, utf8(object.text("kind").orElseThrow()));
    ProtobufBody unknown = new ProtobufBody();
    unknown.out.writeBytes(MAGIC);
    unknown.writeBytes(1, type.out.toByteArray());
    unknown.writeBytes(2, encodeMessage(object.without("apiVersion").without("kind"), schema));
    return unknown.out.toByteArray();
  }

  private static byte[] encodeMessage(ObjectValue object, StructSchema schema) {
    ProtobufBody message = new ProtobufBody();
    for (int i = 0; i < object.size(); i++) {
      Field field = schema.field(object.nameAt(i)).orElseThrow();
      int firstStep = 0;
      message.writeField(field, firstStep, object.valueAt(i));
    }
    return message.out.toByteArray();
  }

  /// Encodes a field. Where Go embeds structs, the field is nested in a message for each; `step` is
  /// the position in the path of field numbers.
  private void writeField(Field field, int step, Value value) {
    int number = field.protoPath().get(step);
    if (step < field.protoPath().size() - 1) {
      ProtobufBody inner = new ProtobufBody();
      inner.writeField(field, step + 1, value);
      writeBytes(number, inner.out.toByteArray());
    } else {
      writeValue(number, field.schema(), value);
    }
  }

  private void writeValue(int number, Schema schema, Value value) {
    switch (schema) {
      case ListSchema list ->
          ((ListValue) value).items().forEach(item -> writeValue(number, list.element(), item));
      case MapSchema map -> {
        ObjectValue entries = (ObjectValue) value;
        for (int i = 0; i < entries.size(); i++) {
          ProtobufBody entry = new ProtobufBody();
          entry.writeBytes(1, utf8(entries.nameAt(i)));
          entry.writeValue(2, map.value(), entries.valueAt(i));
          writeBytes(number, entry.out.toByteArray());
        }
      }
      case StructSchema struct -> writeBytes(number, encodeMessage((ObjectValue) value, struct));
      case ScalarSchema(ScalarType type) -> writeScalar(number, type, value);
      default ->
          throw new IllegalArgumentException("no protobuf encoding for the schema " + schema);
    }
  }

  /// Encodes a scalar. A quantity is a message with a text. An `IntOrString` is a message with the
  /// type (1 for a string), the integer and the string.
  private void writeScalar(int number, ScalarType type, Value value) {
    ProtobufBody inner = new ProtobufBody();
    switch (value) {
      case TextValue(String text) when type == ScalarType.QUANTITY ->
          inner.writeBytes(1, utf8(text));
      case TextValue(String text) when type == ScalarType.INT_OR_STRING -> {
        inner.writeNumber(1, 1);
        inner.writeBytes(3, utf8(text));
      }
      case TextValue(String text) -> {
        writeBytes(number, utf8(text));
        return;
      }
      case BoolValue flag -> {
        writeNumber(number, flag.flag() ? 1 : 0);
        return;
      }
      case NumberValue.IntegerNumber integer when type != ScalarType.INT_OR_STRING -> {
        writeNumber(number, integer.number());
        return;
      }
      case NumberValue.IntegerNumber integer -> inner.writeNumber(2, integer.number());
      default -> throw new IllegalArgumentException("no protobuf encoding for the value " + value);
    }
    writeBytes(number, inner.out.toByteArray());
  }

  private void writeNumber(int number, long value) {
    writeVarint((long) number << 3);
    writeVarint(value);
  }

  private void writeBytes(int number, byte[] bytes) {
    writeVarint((long) number << 3 | LENGTH_DELIMITED);
    writeVarint(bytes.length);
    out.writeBytes(bytes);
  }

  private void writeVarint(long value) {
    long remaining = value;
    while ((remaining & ~0x7fL) != 0) {
      out.write((int) (remaining & 0x7f) | 0x80);
      remaining >>>= 7;
    }
    out.write((int) remaining);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
