package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Base64Text;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ProtobufFieldNumbers;
import io.binnacle.apimachinery.schema.ProtobufFieldNumbers.Member;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Writes objects in Kubernetes' protobuf encoding, byte for byte as upstream, since clients may
/// compare or hash the bytes. Objects must be normalized for their schema. Fields that Go holds by
/// value are written even if zero or absent; pointers, lists and maps only if present. Fields that
/// the schema does not have, such as the kind of an embedded object, are left out.
///
/// Fields are written from the last to the first, see [ProtobufFieldWriter]. The static methods are
/// thread-safe.
public final class ProtobufWriter {
  private static final byte[] MAGIC = {'k', '8', 's', 0};
  private static final int TYPE = 1;
  private static final int RAW = 2;
  private static final int ENCODING = 3;
  private static final int CONTENT_TYPE = 4;

  /// The longest tag and length: five bytes each.
  private static final int MAX_HEAD_BYTES = 10;

  /// Enough for what comes before an object in an envelope or a watch event.
  private static final int USUAL_HEAD_BYTES = 64;

  /// The longest tag and integer: five and ten bytes.
  private static final int MAX_SCALAR_FIELD_BYTES = 15;

  private final ProtobufFieldWriter out = new ProtobufFieldWriter();

  private ProtobufWriter() {}

  /// Encodes an object without the envelope, which states the object's type.
  public static byte[] message(ObjectValue object, StructSchema schema) {
    ProtobufWriter writer = new ProtobufWriter();
    writer.writeStruct(object, schema, schema.numbers());
    return writer.out.toBytes();
  }

  /// Returns the beginning of the envelope: the magic, the type and the length of the object's
  /// message.
  public static byte[] envelopeHead(String apiVersion, String kind, long length) {
    ProtobufFieldWriter head = new ProtobufFieldWriter(USUAL_HEAD_BYTES);
    head.writeHead(RAW, length);
    int before = head.size();
    head.writeText(2, kind);
    head.writeText(1, apiVersion);
    head.writeMessageHead(TYPE, before);
    head.writeRaw(MAGIC);
    return head.toBytes();
  }

  /// Returns the end of the envelope: empty `contentEncoding` and `contentType`.
  public static byte[] envelopeTail() {
    ProtobufFieldWriter tail = new ProtobufFieldWriter();
    tail.writeText(CONTENT_TYPE, "");
    tail.writeText(ENCODING, "");
    return tail.toBytes();
  }

  /// Returns the tag and the length of a field with `length` bytes.
  public static byte[] fieldHead(int number, int length) {
    ProtobufFieldWriter head = new ProtobufFieldWriter(MAX_HEAD_BYTES);
    head.writeHead(number, length);
    return head.toBytes();
  }

  /// Encodes an integer field.
  public static byte[] integerField(int number, long value) {
    ProtobufFieldWriter integer = new ProtobufFieldWriter(MAX_SCALAR_FIELD_BYTES);
    integer.writeVarint(number, value);
    return integer.toBytes();
  }

  /// Encodes a field of type `double`.
  public static byte[] doubleField(int number, double value) {
    ProtobufFieldWriter decimal = new ProtobufFieldWriter(MAX_SCALAR_FIELD_BYTES);
    decimal.writeDouble(number, value);
    return decimal.toBytes();
  }

  /// Returns the beginning of a `WatchEvent`, after which its object follows.
  ///
  /// @param length that of the encoded object with its envelope
  public static byte[] watchEventHead(String type, int length) {
    ProtobufFieldWriter head = new ProtobufFieldWriter(USUAL_HEAD_BYTES);
    // The object is in the field `raw` of a `RawExtension`.
    head.writeHead(1, length);
    head.writeHead(2, head.size() + length);
    head.writeText(1, type);
    return head.toBytes();
  }

  private void writeStruct(ObjectValue object, StructSchema schema, ProtobufFieldNumbers numbers) {
    for (Member member : numbers.membersDescending()) {
      switch (member) {
        case Member.SingleField(int number, Field field, boolean byValue) -> {
          Optional<Value> value = object.get(field.name());
          if (value.isPresent() && value.get() != NullValue.NULL) {
            writeField(number, field, value.get(), schema);
          } else if (byValue) {
            writeZero(number, field.schema());
          }
        }
        case Member.EmbeddedStruct(int number, ProtobufFieldNumbers inner) -> {
          int before = out.size();
          writeStruct(object, schema, inner);
          out.writeMessageHead(number, before);
        }
      }
    }
  }

  private void writeZero(int number, Schema schema) {
    switch (schema) {
      case ScalarSchema(ScalarType type) -> writeZero(number, type);
      case StructSchema struct -> {
        int before = out.size();
        writeStruct(ObjectValue.empty(), struct, struct.numbers());
        out.writeMessageHead(number, before);
      }
      default -> out.writeHead(number, 0);
    }
  }

  private void writeZero(int number, ScalarType type) {
    switch (type) {
      case STRING, BYTES -> out.writeHead(number, 0);
      case BOOLEAN, INT32, INT64 -> out.writeVarint(number, 0);
      case DOUBLE -> out.writeDouble(number, 0);
      case QUANTITY -> writeScalar(number, type, new TextValue("0"));
      case INT_OR_STRING -> writeIntOrString(number, NumberValue.of(0));
      // A zero time is an empty message.
      case TIME, MICRO_TIME, DURATION -> out.writeHead(number, 0);
    }
  }

  private void writeField(int number, Field field, Value value, StructSchema owner) {
    Optional<ProtobufUnion> union = ProtobufUnion.of(owner, field.name());
    switch (field.schema()) {
      case ListSchema list when value instanceof ListValue items -> {
        for (int i = items.size() - 1; i >= 0; i--) {
          writeValue(number, list.element(), items.get(i));
        }
      }
      case MapSchema map when value instanceof ObjectValue entries -> {
        for (int i = entries.size() - 1; i >= 0; i--) {
          int before = out.size();
          if (union.isPresent()) {
            writeUnion(2, union.get(), entries.valueAt(i), owner);
          } else {
            writeValue(2, map.value(), entries.valueAt(i));
          }
          out.writeText(1, entries.nameAt(i));
          out.writeMessageHead(number, before);
        }
      }
      case AnySchema _ when union.isPresent() -> writeUnion(number, union.get(), value, owner);
      default -> writeValue(number, field.schema(), value);
    }
  }

  private void writeValue(int number, Schema schema, Value value) {
    int before = out.size();
    switch (schema) {
      case ScalarSchema(ScalarType type) -> writeScalar(number, type, value);
      case StructSchema struct when value instanceof ObjectValue object -> {
        writeStruct(object, struct, struct.numbers());
        out.writeMessageHead(number, before);
      }
      // A list in a list, or as the value of a map, is a message with the one field "items".
      case ListSchema list when value instanceof ListValue items -> {
        for (int i = items.size() - 1; i >= 0; i--) {
          writeValue(1, list.element(), items.get(i));
        }
        out.writeMessageHead(number, before);
      }
      case AnySchema _ -> {
        out.writeBytes(1, JsonWriter.write(value));
        out.writeMessageHead(number, before);
      }
      default -> throw new IllegalArgumentException("value does not match its schema: " + value);
    }
  }

  private void writeUnion(int number, ProtobufUnion union, Value value, StructSchema schema) {
    int before = out.size();
    switch (value) {
      case ObjectValue object -> {
        writeValue(union == ProtobufUnion.BOOLEAN ? 2 : 1, schema, object);
        if (union == ProtobufUnion.BOOLEAN) {
          out.writeBool(1, true);
        }
      }
      case ListValue list -> {
        Schema item = union == ProtobufUnion.NAMES ? new ScalarSchema(ScalarType.STRING) : schema;
        for (int i = list.size() - 1; i >= 0; i--) {
          writeValue(2, item, list.get(i));
        }
      }
      default -> out.writeBool(1, value == BoolValue.TRUE);
    }
    out.writeMessageHead(number, before);
  }

  private void writeScalar(int number, ScalarType type, Value value) {
    if (value == NullValue.NULL) {
      return;
    }
    switch (type) {
      case STRING -> out.writeText(number, text(value));
      case BOOLEAN -> out.writeBool(number, value == BoolValue.TRUE);
      case INT32, INT64 -> out.writeVarint(number, integer(value));
      case DOUBLE -> out.writeDouble(number, number(value).asDouble());
      case BYTES -> out.writeBytes(number, Base64Text.bytes(text(value)));
      case QUANTITY -> {
        int before = out.size();
        out.writeText(1, text(value));
        out.writeMessageHead(number, before);
      }
      case INT_OR_STRING -> writeIntOrString(number, value);
      case TIME, MICRO_TIME -> {
        int before = out.size();
        Instant moment = Instant.parse(text(value));
        out.writeVarint(2, moment.getNano());
        out.writeVarint(1, moment.getEpochSecond());
        out.writeMessageHead(number, before);
      }
      case DURATION -> {
        if (!(GoDuration.parse(text(value)) instanceof GoDuration.Valid(Duration duration))) {
          throw new IllegalArgumentException("not a duration: " + value);
        }
        int before = out.size();
        out.writeVarint(1, duration.toNanos());
        out.writeMessageHead(number, before);
      }
    }
  }

  private void writeIntOrString(int number, Value value) {
    int before = out.size();
    boolean isText = value instanceof TextValue;
    out.writeText(3, isText ? text(value) : "");
    out.writeVarint(2, isText ? 0 : integer(value));
    out.writeBool(1, isText);
    out.writeMessageHead(number, before);
  }

  private static String text(Value value) {
    if (value instanceof TextValue text) {
      return text.text();
    }
    throw new IllegalArgumentException("not a string: " + value);
  }

  private static long integer(Value value) {
    return switch (number(value)) {
      case NumberValue.IntegerNumber whole -> whole.number();
      case NumberValue.FloatNumber real -> (long) real.number();
    };
  }

  private static NumberValue number(Value value) {
    if (value instanceof NumberValue number) {
      return number;
    }
    throw new IllegalArgumentException("not a number: " + value);
  }
}
