package io.binnacle.controllers.meta;

import java.util.Objects;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats durations in Go's syntax, such as those of `metav1.Duration`: `1m30s`,
/// `14.98s`.
public final class GoDuration {
  /// Further digits of a fraction are less than a nanosecond.
  private static final Pattern PART =
      Pattern.compile(
          "\\G(?=\\.?\\d)0*+(\\d{0,19}+)(?:(\\.\\d{0,19}+)\\d*+)?(ns|us|µs|μs|ms|s|m|h)");

  private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE, 9);

  private GoDuration() {}

  /// Parses a duration that is not negative; empty if the text is malformed.
  public static Optional<Duration> parse(String text) {
    String parts = text.startsWith("+") ? text.substring(1) : text;
    if (parts.equals("0")) {
      return Optional.of(Duration.ZERO);
    }
    BigDecimal seconds = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = PART.matcher(parts); part.find(); end = part.end()) {
      String amount = "0" + part.group(1) + Objects.requireNonNullElse(part.group(2), "");
      seconds = seconds.add(new BigDecimal(amount).multiply(secondsOf(part.group(3))));
    }
    return end > 0 && end == parts.length() && seconds.compareTo(MAX_SECONDS) <= 0
        ? Optional.of(Duration.ofNanos(seconds.movePointRight(9).longValue()))
        : Optional.empty();
  }

  private static BigDecimal secondsOf(String unit) {
    return switch (unit) {
      case "h" -> BigDecimal.valueOf(3600);
      case "m" -> BigDecimal.valueOf(60);
      case "s" -> BigDecimal.ONE;
      case "ms" -> BigDecimal.valueOf(1, 3);
      case "ns" -> BigDecimal.valueOf(1, 9);
      default -> BigDecimal.valueOf(1, 6);
    };
  }

  /// Formats whole seconds, as in the messages of kubelets: `10s`, `2m40s`, `5m0s`.
  public static String format(Duration duration) {
    long minutes = duration.toMinutes();
    return (minutes > 0 ? minutes + "m" : "") + duration.toSecondsPart() + "s";
  }
}
