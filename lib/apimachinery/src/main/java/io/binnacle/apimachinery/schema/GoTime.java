package io.binnacle.apimachinery.schema;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HexFormat;

/// Parses times as Go's `time.Parse`, with its error messages. Like Go, it accepts hours of one
/// digit, and fractions of a second that the layout does not have. Confined to one call.
public final class GoTime {
  private static final String ZONE = "Z07:00";
  private static final String FRACTION = ".000000";
  private static final int NANO_DIGITS = 9;
  private static final int OFFSET_LENGTH = 6;
  private static final int MAX_OFFSET_HOURS = 24;
  private static final int MAX_OFFSET_MINUTES = 60;

  private final String text;
  private final Layout layout;
  private String rest;

  /// The notation of a time, with the text that stands for it in Go.
  public enum Layout {
    /// RFC 3339.
    SECONDS("2006-01-02T15:04:05Z07:00"),
    /// RFC 3339 with six digits after the second.
    MICROSECONDS("2006-01-02T15:04:05.000000Z07:00"),
    /// A time in UTC without an offset.
    WITHOUT_OFFSET("2006-01-02T15:04:05"),
    DATE("2006-01-02");

    private final String goLayout;

    Layout(String goLayout) {
      this.goLayout = goLayout;
    }
  }

  /// A time as it was written.
  ///
  /// @param offset the seconds east of UTC
  public record Moment(Instant time, int offset) {}

  private GoTime(String text, Layout layout) {
    this.text = text;
    this.layout = layout;
    rest = text;
  }

  /// @throws IllTypedException with Go's message
  public static Moment parse(String text, Layout layout) throws IllTypedException {
    return new GoTime(text, layout).parse();
  }

  private Moment parse() throws IllTypedException {
    int year = year();
    skip("-");
    int month = number("01", /* twoDigits= */ true, 1, 12, "month");
    skip("-");
    // Like Go, checks the day's range at the end.
    int day = number("02", /* twoDigits= */ true, 0, Integer.MAX_VALUE, "day");
    int hour = 0;
    int minute = 0;
    int second = 0;
    int nanos = 0;
    int offset = 0;
    if (layout != Layout.DATE) {
      skip("T");
      hour = number("15", /* twoDigits= */ false, 0, 23, "hour");
      skip(":");
      minute = number("04", /* twoDigits= */ true, 0, 59, "minute");
      skip(":");
      second = number("05", /* twoDigits= */ true, 0, 59, "second");
      nanos = layout == Layout.MICROSECONDS ? fraction() : optionalFraction();
      offset = layout == Layout.WITHOUT_OFFSET ? 0 : offset();
    }
    if (!rest.isEmpty()) {
      throw new IllTypedException("parsing time " + quote(text) + ": extra text: " + quote(rest));
    }
    if (day < 1 || day > YearMonth.of(year, month).lengthOfMonth()) {
      throw outOfRange("day");
    }
    return new Moment(
        LocalDateTime.of(year, month, day, hour, minute, second, nanos)
            .toInstant(ZoneOffset.UTC)
            .minusSeconds(offset),
        offset);
  }

  private int year() throws IllTypedException {
    String digits = rest.substring(0, Math.min(4, rest.length()));
    if (digits.length() < 4 || !digits.chars().allMatch(GoTime::isDigit)) {
      throw cannotParse(rest, "2006");
    }
    rest = rest.substring(4);
    return Integer.parseInt(digits);
  }

  /// Reads a text that must come next.
  private void skip(String expected) throws IllTypedException {
    if (!rest.startsWith(expected)) {
      throw cannotParse(rest, expected);
    }
    rest = rest.substring(expected.length());
  }

  /// Reads a number.
  ///
  /// @param element what stands for the number in Go's layouts
  /// @param twoDigits whether the number must have two digits
  /// @param name what error messages call the number
  private int number(String element, boolean twoDigits, int min, int max, String name)
      throws IllTypedException {
    int length = isDigitAt(0) && isDigitAt(1) ? 2 : isDigitAt(0) && !twoDigits ? 1 : 0;
    if (length == 0) {
      throw cannotParse(rest, element);
    }
    int number = Integer.parseInt(rest.substring(0, length));
    rest = rest.substring(length);
    if (number < min || number > max) {
      throw outOfRange(name);
    }
    return number;
  }

  private int fraction() throws IllTypedException {
    int length = FRACTION.length();
    boolean fits = rest.length() >= length && isPoint(rest.charAt(0));
    if (!fits || !rest.substring(1, length).chars().allMatch(GoTime::isDigit)) {
      throw cannotParse(rest, FRACTION);
    }
    return nanos(length);
  }

  private int optionalFraction() {
    if (rest.isEmpty() || !isPoint(rest.charAt(0)) || !isDigitAt(1)) {
      return 0;
    }
    int length = 2;
    while (isDigitAt(length)) {
      length++;
    }
    return nanos(length);
  }

  /// Reads a fraction; digits finer than nanoseconds are ignored.
  private int nanos(int length) {
    String digits = rest.substring(1, Math.min(length, NANO_DIGITS + 1));
    rest = rest.substring(length);
    return Integer.parseInt(digits + "0".repeat(NANO_DIGITS - digits.length()));
  }

  private int offset() throws IllTypedException {
    if (rest.startsWith("Z")) {
      rest = rest.substring(1);
      return 0;
    }
    String zone = rest;
    boolean wellFormed = zone.length() >= OFFSET_LENGTH && zone.charAt(3) == ':';
    if (!wellFormed || !isDigitAt(1) || !isDigitAt(2) || !isDigitAt(4) || !isDigitAt(5)) {
      throw cannotParse(zone, ZONE);
    }
    int hours = Integer.parseInt(zone.substring(1, 3));
    int minutes = Integer.parseInt(zone.substring(4, OFFSET_LENGTH));
    rest = zone.substring(OFFSET_LENGTH);
    if (hours > MAX_OFFSET_HOURS) {
      throw outOfRange("time zone offset hour");
    }
    if (minutes > MAX_OFFSET_MINUTES) {
      throw outOfRange("time zone offset minute");
    }
    int seconds = (hours * 60 + minutes) * 60;
    return switch (zone.charAt(0)) {
      case '+' -> seconds;
      case '-' -> -seconds;
      default -> throw cannotParse(zone, ZONE);
    };
  }

  private boolean isDigitAt(int index) {
    return index < rest.length() && isDigit(rest.charAt(index));
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isPoint(char c) {
    return c == '.' || c == ',';
  }

  private IllTypedException cannotParse(String found, String element) {
    return new IllTypedException(
        "parsing time "
            + quote(text)
            + " as "
            + quote(layout.goLayout)
            + ": cannot parse "
            + quote(found)
            + " as "
            + quote(element));
  }

  private IllTypedException outOfRange(String name) {
    return new IllTypedException("parsing time " + quote(text) + ": " + name + " out of range");
  }

  /// Quotes a text as Go's package `time` does.
  private static String quote(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    for (byte b : value.getBytes(java.nio.charset.StandardCharsets.UTF_8)) {
      if (b == '"' || b == '\\') {
        quoted.append('\\').append((char) b);
      } else if (b < ' ') {
        quoted.append("\\x").append(HexFormat.of().toHexDigits(b));
      } else {
        quoted.append((char) b);
      }
    }
    return quoted.append('"').toString();
  }
}
