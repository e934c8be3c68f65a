package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.TextValue;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/// Parses and formats `metav1.Time` and `metav1.MicroTime`: RFC 3339 in UTC, with whole seconds or
/// six digits.
public final class Times {
  private static final DateTimeFormatter MICRO =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private Times() {}

  /// Formats an instant as `metav1.Time`.
  public static TextValue time(Instant moment) {
    return new TextValue(moment.truncatedTo(ChronoUnit.SECONDS).toString());
  }

  /// Formats an instant as `metav1.MicroTime`.
  public static TextValue microTime(Instant moment) {
    LocalDateTime time = LocalDateTime.ofEpochSecond(moment.getEpochSecond(), 0, ZoneOffset.UTC);
    if (time.getYear() < 1 || time.getYear() > 9999) {
      return new TextValue(MICRO.format(moment));
    }
    // Each audit event has two such times, and the formatter is slow: it divides BigDecimals.
    char[] text = "0000-00-00T00:00:00.000000Z".toCharArray();
    putDigits(text, 4, time.getYear());
    putDigits(text, 7, time.getMonthValue());
    putDigits(text, 10, time.getDayOfMonth());
    putDigits(text, 13, time.getHour());
    putDigits(text, 16, time.getMinute());
    putDigits(text, 19, time.getSecond());
    putDigits(text, 26, moment.getNano() / 1000);
    return new TextValue(new String(text));
  }

  /// Writes a number so that it ends before an index.
  private static void putDigits(char[] text, int end, int number) {
    for (int rest = number, at = end - 1; rest > 0; rest /= 10, at--) {
      text[at] = (char) ('0' + rest % 10);
    }
  }

  /// Parses a `metav1.Time` and formats it again.
  static TextValue normalizeTime(String text) throws IllTypedException {
    return time(GoTime.parse(text, GoTime.Layout.SECONDS).time());
  }

  /// Parses a `metav1.MicroTime` and formats it again.
  static TextValue normalizeMicroTime(String text) throws IllTypedException {
    return microTime(GoTime.parse(text, GoTime.Layout.MICROSECONDS).time());
  }
}
