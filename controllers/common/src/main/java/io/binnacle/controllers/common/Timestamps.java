package io.binnacle.controllers.common;

import io.binnacle.apimachinery.schema.Times;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/// The timestamps of the API: `metav1.Time` with seconds, `metav1.MicroTime` with microseconds.
public final class Timestamps {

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
    return Times.time(time).text();
  }

  /// Returns a `metav1.MicroTime`.
  public static String micros(Instant time) {
    return Times.microTime(time).text();
  }
}
