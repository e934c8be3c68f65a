package io.binnacle.etcd.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.etcd.json.FieldType.Field;
import io.binnacle.etcd.json.FieldType.Scalar;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.grpc.Status;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Converts a JSON request to protobuf by the rules of Go's `protojson`, as etcd configures it:
/// unknown fields and unknown enum names are ignored. The errors are Go's, without the position.
public final class JsonRequests {
  /// The nesting that protobuf's parser accepts from a gRPC client.
  private static final int MAX_DEPTH = 100;

  /// The decimal digits of the largest 64-bit number.
  private static final int MAX_DIGITS = 20;

  /// Errors quote this many characters of a value.
  private static final int MAX_QUOTED = 200;

  private JsonRequests() {}

  /// @throws EtcdException with the code `INVALID_ARGUMENT` if the JSON is not such a message
  public static ByteString toProtobuf(byte[] json, FieldType.Message type) throws EtcdException {
    ParsedDocument document;
    try {
      document = JsonReader.parse(json);
    } catch (MalformedException e) {
      throw invalid(
          String.valueOf(e.getMessage()).replace("unexpected end of JSON input", "unexpected EOF"));
    }
    if (!document.duplicates().isEmpty()) {
      String path = document.duplicates().getFirst();
      throw duplicate(path.substring(path.lastIndexOf('.') + 1));
    }
    return message(document.value(), type, 0);
  }

  private static ByteString message(Value json, FieldType.Message type, int depth)
      throws EtcdException {
    if (!(json instanceof ObjectValue object)) {
      throw unexpected(json);
    }
    if (depth > MAX_DEPTH) {
      throw invalid("proto: exceeded max recursion depth");
    }
    UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
    Set<String> oneofs = new HashSet<>();
    for (Field field : type.fields().get()) {
      String name = spelling(object, field);
      Value value = object.get(name).orElse(NullValue.NULL);
      if (value instanceof NullValue) {
        continue;
      }
      if (!field.oneof().isEmpty() && !oneofs.add(field.oneof())) {
        throw invalid(
            "proto: error parsing \"%s\", oneof %s is already set".formatted(name, field.oneof()));
      }
      UnknownFieldSet.Field.Builder values = UnknownFieldSet.Field.newBuilder();
      for (Value item : field.isRepeated() ? items(value) : List.of(value)) {
        add(values, field, item, depth);
      }
      message.addField(field.number(), values.build());
    }
    return message.build().toByteString();
  }

  private static String spelling(ObjectValue object, Field field) throws EtcdException {
    if (!object.has(field.name())) {
      return field.camelCaseName();
    }
    if (!field.name().equals(field.camelCaseName()) && object.has(field.camelCaseName())) {
      throw duplicate(field.camelCaseName());
    }
    return field.name();
  }

  private static List<Value> items(Value value) throws EtcdException {
    if (value instanceof ListValue list) {
      return list.items();
    }
    throw unexpected(value);
  }

  private static void add(UnknownFieldSet.Field.Builder values, Field field, Value value, int depth)
      throws EtcdException {
    switch (field.type()) {
      case FieldType.Message type -> values.addLengthDelimited(message(value, type, depth + 1));
      case FieldType.Enumeration(List<String> names) when value instanceof TextValue name -> {
        if (names.contains(name.text())) {
          values.addVarint(names.indexOf(name.text()));
        }
      }
      case FieldType.Enumeration _ ->
          values.addVarint(required(field, value, signed(value, Integer.SIZE)));
      case Scalar.INT64 -> values.addVarint(required(field, value, signed(value, Long.SIZE)));
      case Scalar.UINT64 -> values.addVarint(required(field, value, unsigned(value, Long.SIZE)));
      case Scalar.UINT32 -> values.addVarint(required(field, value, unsigned(value, Integer.SIZE)));
      case Scalar.BOOL -> values.addVarint(required(field, value, flag(value)) ? 1 : 0);
      case Scalar.STRING ->
          values.addLengthDelimited(ByteString.copyFromUtf8(required(field, value, text(value))));
      case Scalar.BYTES ->
          values.addLengthDelimited(
              required(field, value, text(value).flatMap(JsonRequests::base64)));
    }
  }

  private static <T> T required(Field field, Value value, Optional<T> converted)
      throws EtcdException {
    if (converted.isPresent()) {
      return converted.get();
    }
    String type = field.type() instanceof Scalar s ? s.name().toLowerCase(Locale.ROOT) : "enum";
    throw invalid(
        "proto: invalid value for %s field %s: %s"
            .formatted(type, field.camelCaseName(), token(value)));
  }

  private static Optional<Boolean> flag(Value value) {
    return value instanceof BoolValue flag ? Optional.of(flag.flag()) : Optional.empty();
  }

  private static Optional<String> text(Value value) {
    return value instanceof TextValue text ? Optional.of(text.text()) : Optional.empty();
  }

  /// Decodes either alphabet, with or without padding. As in Go, line breaks are ignored, but count
  /// toward the length that decides whether padding is expected.
  private static Optional<ByteString> base64(String text) {
    String digits = text.replace("\r", "").replace("\n", "");
    if (text.length() % 4 == 0 ? digits.length() % 4 != 0 : digits.contains("=")) {
      return Optional.empty();
    }
    Base64.Decoder decoder =
        digits.contains("-") || digits.contains("_") ? Base64.getUrlDecoder() : Base64.getDecoder();
    try {
      return Optional.of(UnsafeByteOperations.unsafeWrap(decoder.decode(digits)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<Long> signed(Value value, int bits) {
    return integer(value).filter(number -> number.bitLength() < bits).map(BigInteger::longValue);
  }

  private static Optional<Long> unsigned(Value value, int bits) {
    return integer(value)
        .filter(number -> number.signum() >= 0 && number.bitLength() <= bits)
        .map(BigInteger::longValue);
  }

  /// Accepts a whole number in any JSON notation, such as `1e3` or `1.0`, with or without quotes.
  private static Optional<BigInteger> integer(Value value) {
    try {
      Value unquoted =
          value instanceof TextValue(String text) && text.equals(text.strip())
              ? JsonReader.read(text.getBytes(StandardCharsets.UTF_8))
              : value;
      if (!(unquoted instanceof NumberValue)) {
        return Optional.empty();
      }
      BigDecimal number = new BigDecimal(unquoted.toString()).stripTrailingZeros();
      return number.scale() <= 0 && (long) number.precision() - number.scale() <= MAX_DIGITS
          ? Optional.of(number.toBigInteger())
          : Optional.empty();
    } catch (MalformedException | NumberFormatException | ArithmeticException notANumber) {
      return Optional.empty();
    }
  }

  /// Returns the first token of a value.
  private static String token(Value value) {
    return switch (value) {
      case ObjectValue _ -> "{";
      case ListValue _ -> "[";
      case TextValue(String text) when text.length() > MAX_QUOTED ->
          Value.of(text.substring(0, MAX_QUOTED) + "...").toJson();
      default -> value.toJson();
    };
  }

  private static EtcdException unexpected(Value value) {
    return invalid("proto: syntax error: unexpected token " + token(value));
  }

  private static EtcdException duplicate(String name) {
    return invalid("proto: duplicate field " + token(Value.of(name)));
  }

  private static EtcdException invalid(String message) {
    return new EtcdException(Status.INVALID_ARGUMENT.withDescription(message));
  }
}
