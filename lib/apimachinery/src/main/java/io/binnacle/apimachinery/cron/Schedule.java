package io.binnacle.apimachinery.cron;

import java.text.ParseException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/// The schedule of a CronJob, with a precision of a second.
public sealed interface Schedule permits CronSchedule, FixedInterval {
  /// Returns the first scheduled time after a given time; empty if there is none within five years.
  Optional<Instant> next(Instant after);

  /// Returns the last scheduled time that is after `since` and not after `now`.
  Optional<Instant> latest(Instant since, Instant now);

  /// Parses what upstream accepts: five fields, or a word such as `@daily` or `@every 90m`.
  ///
  /// @param zone the time zone of the fields, unless the text names one
  /// @throws ParseException with the message of `robfig/cron`
  static Schedule parse(String text, ZoneId zone) throws ParseException {
    if (!text.startsWith("TZ=") && !text.startsWith("CRON_TZ=")) {
      return parseWithoutZone(text, zone);
    }
    // Only old CronJobs have a time zone in their schedule.
    int blank = text.indexOf(' ');
    if (blank < 0) { // Here robfig/cron panics, and Kubernetes reports the panic.
      throw new ParseException(
          "invalid schedule format: runtime error: slice bounds out of range [:-1]", 0);
    }
    String name = text.substring(text.indexOf('=') + 1, blank);
    Optional<ZoneId> named = name.equals("Local") ? Optional.of(zone) : TimeZones.find(name);
    if (named.isEmpty()) {
      throw new ParseException("provided bad location " + name + ": unknown time zone " + name, 0);
    }
    return parseWithoutZone(text.substring(blank).strip(), named.get());
  }

  private static Schedule parseWithoutZone(String text, ZoneId zone) throws ParseException {
    return text.startsWith(FixedInterval.PREFIX)
        ? FixedInterval.parse(text)
        : CronSchedule.parse(text, zone);
  }
}
