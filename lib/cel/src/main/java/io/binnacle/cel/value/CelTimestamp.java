package io.binnacle.cel.value;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A time with an offset from UTC. The offset matters only when the timestamp is converted to a
/// string.
///
/// @param seconds the seconds since 1970
/// @param nanos the nanoseconds after them, from 0 to 999,999,999
/// @param offset the offset in seconds east of UTC
public record CelTimestamp(long seconds, int nanos, int offset) implements CelValue {
  private static final long EARLIEST = -62_135_596_800L;
  private static final long LATEST = 253_402_300_799L;
  private static final long SECOND = 1_000_000_000;
  private static final DateTimeFormatter WITHOUT_FRACTION =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT);

  /// Returns the timestamp; an error if its year is not between 1 and 9999.
  public static CelValue of(long seconds, int nanos, int offset) {
    return seconds < EARLIEST || seconds > LATEST
        ? CelError.TIMESTAMP_OVERFLOW
        : new CelTimestamp(seconds, nanos, offset);
  }

  @Override
  public String typeName() {
    return "google.protobuf.Timestamp";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    return CelBool.of(
        other instanceof CelTimestamp time && seconds == time.seconds && nanos == time.nanos);
  }

  @Override
  public CelValue compare(CelValue other, String operator) {
    if (!(other instanceof CelTimestamp time)) {
      return CelError.NO_OVERLOAD;
    }
    return CelInt.ofOrder(
        seconds == time.seconds
            ? Integer.compare(nanos, time.nanos)
            : Long.compare(seconds, time.seconds));
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelDuration(long addedNanos))) {
      return CelError.NO_OVERLOAD;
    }
    long sum = nanos + Math.floorMod(addedNanos, SECOND);
    return of(
        seconds + Math.floorDiv(addedNanos, SECOND) + sum / SECOND, (int) (sum % SECOND), offset);
  }

  @Override
  public CelValue minus(CelValue other) {
    return switch (other) {
      case CelDuration duration -> {
        CelValue negative = duration.negated();
        yield negative instanceof CelError ? negative : plus(negative);
      }
      case CelTimestamp time -> {
        CelValue wholeSeconds = new CelInt(seconds - time.seconds).times(new CelInt(SECOND));
        yield wholeSeconds instanceof CelError
            ? wholeSeconds
            : CelDuration.of(wholeSeconds.plus(new CelInt(nanos - time.nanos)));
      }
      default -> CelError.NO_OVERLOAD;
    };
  }

  /// Returns the date and the time of day at another offset.
  ///
  /// @param secondsEast the offset in seconds east of UTC
  public LocalDateTime atOffset(int secondsEast) {
    return LocalDateTime.ofEpochSecond(seconds + secondsEast, nanos, ZoneOffset.UTC);
  }

  @Override
  public CelValue unsupported(String operator) {
    return CelError.NO_OVERLOAD;
  }

  /// Returns the time in the format of RFC 3339, without zeros at the end of the fraction.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(atOffset(offset).format(WITHOUT_FRACTION));
    if (nanos != 0) {
      text.append('.').append(String.format(Locale.ROOT, "%09d", nanos));
      while (text.charAt(text.length() - 1) == '0') {
        text.setLength(text.length() - 1);
      }
    }
    int minutes = Math.abs(offset) / 60;
    return offset == 0
        ? text.append('Z').toString()
        : text.append(offset < 0 ? '-' : '+')
            .append(String.format(Locale.ROOT, "%02d:%02d", minutes / 60, minutes % 60))
            .toString();
  }
}
