package io.binnacle.cel.value;

import io.binnacle.apimachinery.codec.GoFloat;
import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.schema.GoTime;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.spi.value.Bytes;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/// The conversions between CEL types, such as `int(...)`. Each returns the converted value or an
/// error. Pure.
public final class Conversions {
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  private Conversions() {}

  public static CelValue toBool(CelValue value) {
    return switch (value.toString()) {
      case "1", "t", "T", "TRUE", "true", "True" -> CelBool.TRUE;
      case "0", "f", "F", "FALSE", "false", "False" -> CelBool.FALSE;
      default -> CelError.conversion(value, "bool");
    };
  }

  public static CelValue toBytes(CelValue value) {
    return value instanceof CelString(String text)
        ? new CelBytes(Bytes.utf8(text))
        : CelError.conversion(value, "bytes");
  }

  public static CelValue toDouble(CelValue value) {
    return switch (value) {
      case CelInt(long number) -> new CelDouble(number);
      case CelUint(long number) -> new CelDouble(CelUint.toDouble(number));
      case CelString(String text) -> {
        OptionalDouble number = GoFloat.parse(text);
        yield number.isPresent()
            ? new CelDouble(number.getAsDouble())
            : CelError.conversion(value, "double");
      }
      default -> CelError.conversion(value, "double");
    };
  }

  public static CelValue toDuration(CelValue value) {
    return value instanceof CelString(String text)
            && GoDuration.parse(text) instanceof GoDuration.Valid(Duration duration)
        ? new CelDuration(duration.toNanos())
        : CelError.conversion(value, "google.protobuf.Duration");
  }

  public static CelValue toInt(CelValue value) {
    return switch (value) {
      case CelDouble(double number) ->
          Math.abs(number) < 0x1p63 ? new CelInt((long) number) : CelError.INT_OVERFLOW;
      case CelUint(long number) -> number < 0 ? CelError.INT_OVERFLOW : new CelInt(number);
      case CelDuration(long nanos) -> new CelInt(nanos);
      case CelTimestamp time -> new CelInt(time.seconds());
      case CelString(String text) ->
          GoInteger.parse(text)
              .<CelValue>map(CelInt::new)
              .orElseGet(() -> CelError.conversion(value, "int"));
      default -> CelError.conversion(value, "int");
    };
  }

  public static CelValue toUint(CelValue value) {
    return switch (value) {
      case CelDouble(double number) ->
          number >= 0 && number < 0x1p64
              ? new CelUint(new BigDecimal(number).toBigInteger().longValue())
              : CelError.UINT_OVERFLOW;
      case CelInt(long number) -> number < 0 ? CelError.UINT_OVERFLOW : new CelUint(number);
      case CelString(String text) -> {
        try {
          yield DIGITS.matcher(text).matches()
              ? new CelUint(Long.parseUnsignedLong(text))
              : CelError.conversion(value, "uint");
        } catch (NumberFormatException tooLarge) {
          yield CelError.conversion(value, "uint");
        }
      }
      default -> CelError.conversion(value, "uint");
    };
  }

  public static CelValue toTimestamp(CelValue value) {
    if (value instanceof CelInt(long seconds)) {
      return CelTimestamp.of(seconds, 0, 0);
    }
    try {
      CelTimestamp time =
          FormattedStringParser.timestamp(GoTime.parse(value.toString(), GoTime.Layout.SECONDS));
      return CelTimestamp.of(time.seconds(), time.nanos(), time.offset());
    } catch (IllTypedException malformed) {
      return CelError.conversion(value, "google.protobuf.Timestamp");
    }
  }

  public static CelValue toText(CelValue value) {
    return switch (value) {
      case CelDouble number -> new CelString(number.toString());
      case CelBytes(Bytes bytes) -> {
        try {
          yield new CelString(
              StandardCharsets.UTF_8
                  .newDecoder()
                  .decode(ByteBuffer.wrap(bytes.unsafeArray()))
                  .toString());
        } catch (CharacterCodingException malformed) {
          yield new CelError("invalid UTF-8 in bytes, cannot convert to string");
        }
      }
      default -> new CelString(value.toString());
    };
  }
}
