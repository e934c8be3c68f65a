package io.binnacle.views;

import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The constants of [FieldType].
final class Scalars {
  static final Pattern PERCENTAGE = Pattern.compile("[+-]?[0-9]+%");

  private Scalars() {}

  record OfString() implements FieldType<String> {
    @Override
    public @Nullable String read(Value json) {
      return json instanceof TextValue text ? text.text() : null;
    }

    @Override
    public Value write(String value) {
      return Value.of(value);
    }

    @Override
    public String zero() {
      return "";
    }
  }

  record OfBoolean() implements FieldType<Boolean> {
    @Override
    public @Nullable Boolean read(Value json) {
      return json instanceof BoolValue bool ? bool.flag() : null;
    }

    @Override
    public Value write(Boolean value) {
      return Value.of(value);
    }

    @Override
    public Boolean zero() {
      return false;
    }
  }

  record OfInt32() implements FieldType<Integer> {
    @Override
    public @Nullable Integer read(Value json) {
      return json instanceof IntegerNumber(long number) && number == (int) number
          ? (int) number
          : null;
    }

    @Override
    public Value write(Integer value) {
      return Value.of(value);
    }

    @Override
    public Integer zero() {
      return 0;
    }
  }

  record OfInt64() implements FieldType<Long> {
    @Override
    public @Nullable Long read(Value json) {
      return json instanceof IntegerNumber(long number) ? number : null;
    }

    @Override
    public Value write(Long value) {
      return Value.of(value);
    }

    @Override
    public Long zero() {
      return 0L;
    }
  }

  record OfDouble() implements FieldType<Double> {
    @Override
    public @Nullable Double read(Value json) {
      return json instanceof NumberValue number ? number.asDouble() : null;
    }

    @Override
    public Value write(Double value) {
      return NumberValue.of(value.doubleValue());
    }

    @Override
    public Double zero() {
      return 0.0;
    }
  }

  record OfBytes() implements FieldType<Bytes> {
    @Override
    public @Nullable Bytes read(Value json) {
      try {
        return json instanceof TextValue(String text)
            ? Bytes.wrap(Base64.getDecoder().decode(text.replace("\n", "").replace("\r", "")))
            : null;
      } catch (IllegalArgumentException malformed) {
        return null;
      }
    }

    @Override
    public Value write(Bytes value) {
      return Value.of(Base64.getEncoder().encodeToString(value.unsafeArray()));
    }

    @Override
    public Bytes zero() {
      return Bytes.empty();
    }
  }

  record OfTime(boolean hasMicros) implements FieldType<Instant> {
    private static final DateTimeFormatter MICROS =
        new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

    /// January 1 of the year 1.
    private static final Instant GO_ZERO = Instant.ofEpochSecond(-62_135_596_800L);

    @Override
    public @Nullable Instant read(Value json) {
      return json instanceof TextValue(String text) ? Timestamps.parse(text) : null;
    }

    @Override
    public Value write(Instant value) {
      return Value.of(
          hasMicros ? MICROS.format(value) : value.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    @Override
    public Instant zero() {
      return GO_ZERO;
    }
  }

  record OfQuantity() implements FieldType<Quantity> {
    @Override
    public @Nullable Quantity read(Value json) {
      if (json instanceof TextValue(String text)) {
        return Quantity.parse(text).orElse(null);
      }
      return json instanceof NumberValue ? Quantity.parse(json.toJson()).orElse(null) : null;
    }

    @Override
    public Value write(Quantity value) {
      return Value.of(value.canonical());
    }

    @Override
    public Quantity zero() {
      return Quantity.ZERO;
    }
  }

  record OfIntOrString() implements FieldType<IntOrString> {
    @Override
    public @Nullable IntOrString read(Value json) {
      if (json instanceof TextValue(String text)) {
        return IntOrString.of(text);
      }
      Integer number = INT32.read(json);
      return number == null ? null : IntOrString.of(number);
    }

    @Override
    public Value write(IntOrString value) {
      return value instanceof IntOrString.Int(int number)
          ? Value.of(number)
          : Value.of(value.toString());
    }

    @Override
    public IntOrString zero() {
      return IntOrString.of(0);
    }
  }

  record OfJson<T extends Value>(Class<T> type) implements FieldType<T> {
    @Override
    public @Nullable T read(Value json) {
      return json != NullValue.NULL && type.isInstance(json) ? type.cast(json) : null;
    }

    @Override
    public Value write(T value) {
      return value;
    }

    @Override
    public T zero() {
      return type.cast(type == Value.class ? NullValue.NULL : ObjectValue.empty());
    }
  }
}
