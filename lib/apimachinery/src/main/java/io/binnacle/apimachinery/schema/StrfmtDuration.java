package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.time.GoDuration;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Parses strings with the format `duration`, as kube-openapi's `strfmt`: a duration in Go's
/// syntax, or one such as `2 days`. Pure.
public final class StrfmtDuration {
  private static final Pattern SPAN = Pattern.compile("(?<!\\d)(\\d++)\\s*+([A-Za-zµ]++)");
  private static final long SECOND = 1_000_000_000;

  /// The lengths of units in nanoseconds, by what their names begin with.
  private static final Map<String, Long> LONG_UNITS =
      Map.of(
          "nano",
          1L,
          "micro",
          1_000L,
          "milli",
          1_000_000L,
          "sec",
          SECOND,
          "min",
          60 * SECOND,
          "hour",
          3_600 * SECOND,
          "day",
          86_400 * SECOND,
          "week",
          604_800 * SECOND);

  private StrfmtDuration() {}

  /// @throws IllTypedException if the text has no such format
  public static Duration parse(String text) throws IllTypedException {
    if (GoDuration.parse(text) instanceof GoDuration.Valid(Duration duration)) {
      return duration;
    }
    long nanos = 0;
    boolean found = false;
    for (MatchResult span : SPAN.matcher(text).results().toList()) {
      long unit = unit(span.group(2).toLowerCase(Locale.ROOT));
      try {
        nanos += Long.parseLong(span.group(1)) * unit;
      } catch (NumberFormatException tooLarge) {
        throw new IllTypedException(
            "strconv.Atoi: parsing \"" + span.group(1) + "\": value out of range");
      }
      found |= unit != 0;
    }
    if (!found) {
      throw new IllTypedException("unable to parse " + text + " as duration");
    }
    return Duration.ofNanos(nanos);
  }

  /// Returns the length of a unit in nanoseconds; 0 if it is unknown.
  private static long unit(String name) {
    return switch (name) {
      case "ns" -> 1;
      case "us", "µs" -> 1_000;
      case "ms" -> 1_000_000;
      case "s" -> SECOND;
      case "m" -> 60 * SECOND;
      case "h", "hr" -> 3_600 * SECOND;
      case "d" -> 86_400 * SECOND;
      case "w", "wk" -> 604_800 * SECOND;
      default -> longUnit(name);
    };
  }

  private static long longUnit(String name) {
    return LONG_UNITS.entrySet().stream()
        .filter(unit -> name.startsWith(unit.getKey()))
        .findFirst()
        .map(Map.Entry::getValue)
        .orElse(0L);
  }
}
