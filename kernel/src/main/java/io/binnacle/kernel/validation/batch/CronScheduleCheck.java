package io.binnacle.kernel.validation.batch;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.apimachinery.error.FieldError;
import java.time.DateTimeException;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Validates the schedules of CronJobs, which have the standard format of `robfig/cron`, with its
/// error messages. Pure.
final class CronScheduleCheck {
  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
  private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
  private static final List<Field> FIELDS =
      List.of(
          new Field(0, 59, List.of()),
          new Field(0, 23, List.of()),
          new Field(1, 31, List.of()),
          new Field(1, 12, MONTHS),
          new Field(0, 6, DAYS));
  private static final Set<String> DESCRIPTORS =
      Set.of("@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly");
  private static final String EVERY = "@every ";

  private CronScheduleCheck() {}

  /// The allowed values of one of the five fields.
  private record Field(long least, long most, List<String> names) {}

  private static final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    Malformed(String message) {
      super(message);
    }
  }

  /// The error of a schedule; empty when it is valid.
  static Optional<String> error(String schedule) {
    try {
      check(schedule);
      return Optional.empty();
    } catch (Malformed malformed) {
      return Optional.of(String.valueOf(malformed.getMessage()));
    }
  }

  private static void check(String text) throws Malformed {
    String schedule = text;
    if (text.startsWith("TZ=") || text.startsWith("CRON_TZ=")) {
      int blank = text.indexOf(' ');
      if (blank < 0) { // Here robfig/cron panics, and Kubernetes reports the panic.
        throw new Malformed(
            "invalid schedule format: runtime error: slice bounds out of range [:-1]");
      }
      String zone = text.substring(text.indexOf('=') + 1, blank);
      if (!isKnownZone(zone)) {
        throw new Malformed("provided bad location " + zone + ": unknown time zone " + zone);
      }
      schedule = text.substring(blank).strip();
    }
    if (schedule.startsWith("@")) {
      checkDescriptor(schedule);
      return;
    }
    List<String> fields = new ArrayList<>(List.of(schedule.strip().split("\\s+", -1)));
    fields.removeIf(String::isEmpty);
    if (fields.size() != FIELDS.size()) {
      throw new Malformed(
          "expected exactly 5 fields, found "
              + fields.size()
              + ": ["
              + String.join(" ", fields)
              + "]");
    }
    for (int i = 0; i < fields.size(); i++) {
      for (String range : fields.get(i).split(",", -1)) {
        if (!range.isEmpty()) {
          checkRange(range, FIELDS.get(i));
        }
      }
    }
  }

  /// Whether Go's `time.LoadLocation` knows a time zone.
  static boolean isKnownZone(String zone) {
    if (zone.isEmpty() || zone.equals("UTC") || zone.equals("Local")) {
      return true;
    }
    try {
      return ZoneRulesProvider.getAvailableZoneIds().contains(zone)
          || Set.of("EST", "MST", "HST", "EST5EDT", "CST6CDT", "MST7MDT", "PST8PDT", "Factory")
              .contains(zone);
    } catch (DateTimeException _) {
      return false;
    }
  }

  private static void checkDescriptor(String text) throws Malformed {
    if (DESCRIPTORS.contains(text)) {
      return;
    }
    if (!text.startsWith(EVERY)) {
      throw new Malformed("unrecognized descriptor: " + text);
    }
    if (GoDuration.parse(text.substring(EVERY.length()))
        instanceof GoDuration.Malformed(String why)) {
      throw new Malformed("failed to parse duration " + text + ": " + why);
    }
  }

  private static void checkRange(String text, Field field) throws Malformed {
    String[] steps = text.split("/", -1);
    String[] limits = steps[0].split("-", -1);
    boolean isWildcard = limits[0].equals("*") || limits[0].equals("?");
    long start = isWildcard ? field.least() : value(limits[0], field);
    long end = isWildcard ? field.most() : start;
    if (!isWildcard && limits.length == 2) {
      end = value(limits[1], field);
    } else if (!isWildcard && limits.length > 2) {
      throw new Malformed("too many hyphens: " + text);
    }
    long step = 1;
    if (steps.length == 2) {
      step = number(steps[1]);
      end = limits.length == 1 ? field.most() : end;
    } else if (steps.length > 2) {
      throw new Malformed("too many slashes: " + text);
    }
    if (start < field.least()) {
      throw new Malformed(
          "beginning of range (" + start + ") below minimum (" + field.least() + "): " + text);
    }
    if (end > field.most()) {
      throw new Malformed(
          "end of range (" + end + ") above maximum (" + field.most() + "): " + text);
    }
    if (start > end) {
      throw new Malformed(
          "beginning of range (" + start + ") beyond end of range (" + end + "): " + text);
    }
    if (step == 0) {
      throw new Malformed("step of range should be a positive number: " + text);
    }
  }

  private static long value(String text, Field field) throws Malformed {
    int position = field.names().indexOf(text.toLowerCase(Locale.ROOT));
    return position >= 0 ? field.least() + position : number(text);
  }

  private static long number(String text) throws Malformed {
    String failed =
        "failed to parse int from "
            + text
            + ": strconv.Atoi: parsing "
            + FieldError.quote(text)
            + ": ";
    if (!text.matches("[-+]?[0-9]+")) {
      throw new Malformed(failed + "invalid syntax");
    }
    long number;
    try {
      number = Long.parseLong(text);
    } catch (NumberFormatException tooLarge) {
      throw new Malformed(failed + "value out of range");
    }
    if (number < 0) {
      throw new Malformed("negative number (" + number + ") not allowed: " + text);
    }
    return number;
  }
}
