package io.binnacle.kernel.schema;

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
      if (index < rest.length() && rest.charAt(index) == '.') {
        index++;
        while (index < rest.length() && isDigit(rest.charAt(index))) {
          index++;
        }
      }
      String amount = rest.substring(amountStart, index);
      if (amount.isEmpty() || amount.equals(".")) {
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
        return malformed("unknown unit \"" + rest.substring(unitStart, index) + "\" in", text);
      }
      nanos = nanos.add(new BigDecimal("0" + amount).multiply(BigDecimal.valueOf(size)));
    }
    if (nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      return malformed("invalid", text);
    }
    long whole = nanos.setScale(0, RoundingMode.DOWN).longValueExact();
    return new Valid(Duration.ofNanos(text.startsWith("-") ? -whole : whole));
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
    return new Malformed("time: " + how + " duration \"" + text + "\"");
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
