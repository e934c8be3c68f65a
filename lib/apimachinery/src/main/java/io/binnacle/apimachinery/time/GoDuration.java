package io.binnacle.apimachinery.time;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;

/// Parses durations in Go's syntax: `1m30s`, `-500ms`, `.5h`.
public sealed interface GoDuration {

  record Valid(Duration duration) implements GoDuration {}

  /// Why a text is not a duration, in the words of Go's `time.ParseDuration`.
  record Malformed(String why) implements GoDuration {}

  static GoDuration parse(String text) {
    boolean signed = text.startsWith("-") || text.startsWith("+");
    String rest = signed ? text.substring(1) : text;
    if (rest.equals("0")) {
      return new Valid(Duration.ZERO);
    }
    if (rest.isEmpty()) {
      return malformed("invalid", text);
    }
    BigDecimal nanos = BigDecimal.ZERO;
    int index = 0;
    while (index < rest.length()) {
      int amountStart = index;
      while (index < rest.length() && isDigit(rest.charAt(index))) {
        index++;
      }
      int point = index;
      if (index < rest.length() && rest.charAt(index) == '.') {
        index++;
        while (index < rest.length() && isDigit(rest.charAt(index))) {
          index++;
        }
      }
      Optional<BigDecimal> amount = amount(rest, amountStart, point, index);
      if (amount.isEmpty()) {
        return malformed("invalid", text);
      }
      int unitStart = index;
      while (index < rest.length() && rest.charAt(index) != '.' && !isDigit(rest.charAt(index))) {
        index++;
      }
      if (unitStart == index) {
        return malformed("missing unit in", text);
      }
      long size = nanosOf(rest.substring(unitStart, index));
      if (size == 0) {
        return malformed("unknown unit " + quote(rest.substring(unitStart, index)) + " in", text);
      }
      nanos = nanos.add(amount.get().multiply(BigDecimal.valueOf(size)));
    }
    if (nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      return malformed("invalid", text);
    }
    long whole = nanos.setScale(0, RoundingMode.DOWN).longValueExact();
    return new Valid(Duration.ofNanos(text.startsWith("-") ? -whole : whole));
  }

  /// Parses a duration that must not be negative; empty if it is, or if the text is malformed.
  static Optional<Duration> parseNonNegative(String text) {
    return parse(text) instanceof Valid(Duration duration) && !duration.isNegative()
        ? Optional.of(duration)
        : Optional.empty();
  }

  /// Returns a number without the digits that cannot matter, since a `BigDecimal` costs the square
  /// of its length. Empty if it has no digits, or more before the point than a duration.
  private static Optional<BigDecimal> amount(String text, int start, int point, int end) {
    int first = start;
    while (first < point && text.charAt(first) == '0') {
      first++;
    }
    boolean hasDigits = point > start || end > point + 1;
    return hasDigits && point - first <= 19
        ? Optional.of(new BigDecimal("0" + text.substring(first, Math.min(end, point + 20))))
        : Optional.empty();
  }

  /// Formats a duration that is not negative as Go does: `1m2.5s`, `1.5ms`, `0s`.
  static String format(Duration duration) {
    long nanos = duration.toNanos();
    if (nanos == 0) {
      return "0s";
    }
    if (nanos < 1_000) {
      return nanos + "ns";
    }
    if (nanos < 1_000_000) {
      return decimal(nanos, 3) + "µs";
    }
    if (nanos < 1_000_000_000) {
      return decimal(nanos, 6) + "ms";
    }
    long hours = duration.toHours();
    String minutes = duration.toMinutes() > 0 ? duration.toMinutesPart() + "m" : "";
    return (hours > 0 ? hours + "h" : "") + minutes + decimal(nanos % 60_000_000_000L, 9) + "s";
  }

  private static String decimal(long nanos, int places) {
    BigDecimal value = BigDecimal.valueOf(nanos, places);
    return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static Malformed malformed(String how, String text) {
    return new Malformed("time: " + how + " duration " + quote(text));
  }

  /// Quotes as Go's package `time` does, which escapes each byte that is not printable ASCII.
  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      if (next < ' ') {
        quoted.append("\\x").append(HexFormat.of().toHexDigits(next));
      } else {
        quoted.append(next == '"' || next == '\\' ? "\\" : "").append((char) next);
      }
    }
    return quoted.append('"').toString();
  }

  /// The length of a unit in nanoseconds; zero if it is unknown.
  private static long nanosOf(String unit) {
    return switch (unit) {
      case "ns" -> 1;
      case "us", "µs", "μs" -> 1_000;
      case "ms" -> 1_000_000;
      case "s" -> 1_000_000_000;
      case "m" -> 60_000_000_000L;
      case "h" -> 3_600_000_000_000L;
      default -> 0;
    };
  }
}
