package io.binnacle.controllers.common;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The timestamps of the API: `metav1.Time` with seconds, `metav1.MicroTime` with microseconds.
public final class Timestamps {
  private static final DateTimeFormatter MICRO =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  private Timestamps() {}

  /// Parses a timestamp; empty if there is none or it is malformed.
  public static Optional<Instant> parse(Optional<String> text) {
    try {
      return text.map(time -> OffsetDateTime.parse(time).toInstant());
    } catch (DateTimeParseException malformed) {
      return Optional.empty();
    }
  }

  /// Returns a `metav1.Time`.
  public static String seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /// Returns a `metav1.MicroTime`.
  public static String micros(Instant time) {
    return MICRO.format(time);
  }
}
