package io.binnacle.apimachinery.cron;

import io.binnacle.apimachinery.cron.CronField.Kind;
import java.text.ParseException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/// A cron schedule of five fields, such as `30 6 * * mon-fri`.
///
/// When daylight saving time begins, times that do not exist are skipped. When it ends, times that
/// exist twice start two Jobs.
record CronSchedule(
    CronField minutes,
    CronField hours,
    CronField daysOfMonth,
    CronField months,
    CronField daysOfWeek,
    ZoneId zone)
    implements Schedule {
  private static final Map<String, String> ALIASES =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  /// [#next] searches this many years: some schedules never match, such as the 31st of February.
  private static final int MAX_YEARS = 5;

  static CronSchedule parse(String text, ZoneId zone) throws ParseException {
    if (text.startsWith("@") && !ALIASES.containsKey(text)) {
      throw new ParseException("unrecognized descriptor: " + text, 0);
    }
    String expanded = ALIASES.getOrDefault(text, text).strip();
    String[] fields = expanded.isEmpty() ? new String[0] : expanded.split("\\s+", -1);
    if (fields.length != Kind.values().length) {
      throw new ParseException(
          "expected exactly 5 fields, found %d: [%s]"
              .formatted(fields.length, String.join(" ", fields)),
          0);
    }
    return new CronSchedule(
        CronField.parse(fields[0], Kind.MINUTE),
        CronField.parse(fields[1], Kind.HOUR),
        CronField.parse(fields[2], Kind.DAY_OF_MONTH),
        CronField.parse(fields[3], Kind.MONTH),
        CronField.parse(fields[4], Kind.DAY_OF_WEEK),
        zone);
  }

  @Override
  public Optional<Instant> next(Instant after) {
    // A field may be nothing but commas, and the search would try each minute of years.
    if (minutes.numbers().isEmpty() || hours.numbers().isEmpty()) {
      return Optional.empty();
    }
    ZonedDateTime time = after.atZone(zone).truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
    int lastYear = time.getYear() + MAX_YEARS;
    while (time.getYear() <= lastYear) {
      if (!months.allows(time.getMonthValue())) {
        time = time.toLocalDate().withDayOfMonth(1).plusMonths(1).atStartOfDay(zone);
      } else if (!allowsDay(time)) {
        time = time.toLocalDate().plusDays(1).atStartOfDay(zone);
      } else if (!hours.allows(time.getHour())) {
        time = time.plusMinutes(60L - time.getMinute());
      } else if (!minutes.allows(time.getMinute())) {
        time = time.plusMinutes(1);
      } else {
        return Optional.of(time.toInstant());
      }
    }
    return Optional.empty();
  }

  /// If both fields for days are restricted, a day need match only one of them.
  private boolean allowsDay(ZonedDateTime time) {
    boolean inMonth = daysOfMonth.allows(time.getDayOfMonth());
    boolean inWeek = daysOfWeek.allows(time.getDayOfWeek().getValue() % DayOfWeek.values().length);
    return (daysOfMonth.isAny() || daysOfWeek.isAny()) ? inMonth && inWeek : inMonth || inWeek;
  }

  /// Searches longer and longer periods before `now`, so that the number of steps does not depend
  /// on how long ago `since` is.
  @Override
  public Optional<Instant> latest(Instant since, Instant now) {
    for (Duration period = Duration.ofHours(1); ; period = period.multipliedBy(2)) {
      boolean isWhole = period.compareTo(Duration.between(since, now)) >= 0;
      Optional<Instant> latest = Optional.empty();
      Optional<Instant> next = next(isWhole ? since : now.minus(period));
      while (next.isPresent() && !next.get().isAfter(now)) {
        latest = next;
        next = next(next.get());
      }
      if (latest.isPresent() || isWhole) {
        return latest;
      }
    }
  }
}
