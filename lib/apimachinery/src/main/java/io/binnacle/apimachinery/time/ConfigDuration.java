package io.binnacle.apimachinery.time;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the durations of flags and configuration files: Go's syntax (`0`, `1.5s`, `1h30m`), and
/// also days (`7d`) and ISO 8601 (`PT10S`).
public final class ConfigDuration {
  private static final Pattern PART = Pattern.compile("(\\d{1,12})(ms|s|m|h|d)");
  private static final Pattern WHOLE = Pattern.compile("(\\d{1,12}(ms|s|m|h|d)){1,10}");

  private ConfigDuration() {}

  /// The duration; empty when the text is not one.
  public static Optional<Duration> parse(String text) {
    String stripped = text.strip();
    return GoDuration.parseNonNegative(stripped).or(() -> parseOtherSyntax(stripped));
  }

  private static Optional<Duration> parseOtherSyntax(String stripped) {
    if (WHOLE.matcher(stripped).matches()) {
      Duration sum = Duration.ZERO;
      Matcher part = PART.matcher(stripped);
      while (part.find()) {
        sum = sum.plus(part(Long.parseLong(part.group(1)), part.group(2)));
      }
      return Optional.of(sum);
    }
    try {
      return Optional.of(Duration.parse(stripped));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static Duration part(long amount, String unit) {
    return switch (unit) {
      case "ms" -> Duration.ofMillis(amount);
      case "s" -> Duration.ofSeconds(amount);
      case "m" -> Duration.ofMinutes(amount);
      case "h" -> Duration.ofHours(amount);
      default -> Duration.ofDays(amount);
    };
  }
}
