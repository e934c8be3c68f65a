package io.binnacle.controllers.cronjob;

import java.text.ParseException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The schedule of a CronJob, with a precision of a second.
sealed interface Schedule permits CronSchedule, FixedInterval {
  /// Matches a schedule with a time zone before it, which only old CronJobs have.
  Pattern WITH_ZONE = Pattern.compile("(?:CRON_)?TZ=(\\S*)\\s+(.*)");

  /// Returns the first scheduled time after a given time; empty if there is none within five years.
  Optional<Instant> next(Instant after);

  /// Returns the last scheduled time that is after `since` and not after `now`.
  Optional<Instant> latest(Instant since, Instant now);

  /// Parses what upstream accepts: five fields, or a word such as `@daily` or `@every 90m`.
  ///
  /// @param zone the time zone of the fields, unless the text names one
  static Schedule parse(String text, ZoneId zone) throws ParseException {
    Matcher withZone = WITH_ZONE.matcher(text);
    if (withZone.matches()) {
      String name = withZone.group(1);
      return parse(
          withZone.group(2),
          TimeZones.find(name)
              .orElseThrow(() -> new ParseException("provided bad location " + name, 0)));
    }
    return text.startsWith(FixedInterval.PREFIX)
        ? FixedInterval.parse(text)
        : CronSchedule.parse(text, zone);
  }
}
