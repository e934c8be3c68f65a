package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.TextValue;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.Function;

/// Parses and formats `metav1.Time` and `metav1.MicroTime`: RFC 3339 in UTC, with whole seconds or
/// six digits.
public final class Times {
  private static final DateTimeFormatter MICRO =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final String TIME_DIGITS = "0000-00-00T00:00:00Z";
  private static final String MICRO_TIME_DIGITS = "0000-00-00T00:00:00.000000Z";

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
    char[] text = MICRO_TIME_DIGITS.toCharArray();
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
  static TextValue normalizeTime(TextValue time) throws IllTypedException {
    return normalize(time, TIME_DIGITS, GoTime.Layout.SECONDS, Times::time);
  }

  /// Parses a `metav1.MicroTime` and formats it again.
  static TextValue normalizeMicroTime(TextValue time) throws IllTypedException {
    return normalize(time, MICRO_TIME_DIGITS, GoTime.Layout.MICROSECONDS, Times::microTime);
  }

  private static TextValue normalize(
      TextValue time, String digits, GoTime.Layout layout, Function<Instant, TextValue> format)
      throws IllTypedException {
    if (isCanonical(time.text(), digits)) {
      return time;
    }
    TextValue formatted = format.apply(GoTime.parse(time.text(), layout).time());
    // An offset can move a time to a year with a sign or five digits, which no client could parse.
    return isCanonical(formatted.text(), digits)
        ? formatted
        : format.apply(GoTime.parse(formatted.text(), layout).time());
  }

  /// Whether a text is a valid time that formatting would not change.
  ///
  /// @param digits the format, with a zero for each digit
  private static boolean isCanonical(String text, String digits) {
    if (text.length() != digits.length()) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (digits.charAt(i) == '0' ? c < '0' || c > '9' : c != digits.charAt(i)) {
        return false;
      }
    }
    int year = twoDigits(text, 0) * 100 + twoDigits(text, 2);
    int month = twoDigits(text, 5);
    int day = twoDigits(text, 8);
    return year >= 1
        && month >= 1
        && month <= 12
        && day >= 1
        && day <= Month.of(month).length(Year.isLeap(year))
        && twoDigits(text, 11) < 24
        && twoDigits(text, 14) < 60
        && twoDigits(text, 17) < 60;
  }

  private static int twoDigits(String text, int start) {
    return (text.charAt(start) - '0') * 10 + text.charAt(start + 1) - '0';
  }
}
