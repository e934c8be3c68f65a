package io.binnacle.controllers.meta;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats durations in Go's syntax, such as those of `metav1.Duration`: `1m30s`,
/// `14.98s`.
public final class GoDuration {
  private static final Pattern PART =
      Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ns|us|µs|ms|s|m|h)");
  private static final Pattern DURATION = Pattern.compile("0|(?:" + PART.pattern() + ")+");

  /// Longer texts would overflow the stack of the matcher.
  private static final int MAX_LENGTH = 50;

  private GoDuration() {}

  /// Parses a duration that is not negative; empty if the text is malformed.
  public static Optional<Duration> parse(String text) {
    if (text.length() > MAX_LENGTH || !DURATION.matcher(text).matches()) {
      return Optional.empty();
    }
    Duration sum = Duration.ZERO;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      BigDecimal seconds = new BigDecimal(part.group(1)).multiply(secondsOf(part.group(2)));
      sum =
          sum.plusSeconds(seconds.longValue())
              .plusNanos(seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }
    return Optional.of(sum);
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
