package io.binnacle.apimachinery.cron;

import io.binnacle.apimachinery.time.GoDuration;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// A schedule such as `@every 1h30m`, counted from the last scheduled time.
///
/// @param interval at least a second, without fraction
record FixedInterval(Duration interval) implements Schedule {
  static final String PREFIX = "@every ";

  static FixedInterval parse(String text) throws ParseException {
    return switch (GoDuration.parse(text.substring(PREFIX.length()))) {
      case GoDuration.Valid(Duration interval) ->
          new FixedInterval(Duration.ofSeconds(Math.max(1, interval.toSeconds())));
      case GoDuration.Malformed(String why) ->
          throw new ParseException("failed to parse duration " + text + ": " + why, 0);
    };
  }

  @Override
  public Optional<Instant> next(Instant after) {
    return Optional.of(after.truncatedTo(ChronoUnit.SECONDS).plus(interval));
  }

  @Override
  public Optional<Instant> latest(Instant since, Instant now) {
    Instant start = since.truncatedTo(ChronoUnit.SECONDS);
    long count = Duration.between(start, now).dividedBy(interval);
    return count < 1 ? Optional.empty() : Optional.of(start.plus(interval.multipliedBy(count)));
  }
}
