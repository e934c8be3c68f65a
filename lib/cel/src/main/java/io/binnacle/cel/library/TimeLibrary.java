package io.binnacle.cel.library;

import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.cel.value.CelDuration;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelTimestamp;
import io.binnacle.cel.value.CelValue;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// The functions that return parts of timestamps and durations.
final class TimeLibrary {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;

  private TimeLibrary() {}

  static void addTo(Functions functions) {
    addPart(functions, "year", LocalDateTime::getYear);
    addPart(functions, "month", time -> time.getMonthValue() - 1);
    addPart(functions, "day_of_year", time -> time.getDayOfYear() - 1);
    addPart(functions, "day_of_month", time -> time.getDayOfMonth() - 1);
    addPart(functions, "day_of_month_1_based", LocalDateTime::getDayOfMonth);
    addPart(functions, "day_of_week", time -> time.getDayOfWeek().getValue() % 7);
    addPart(functions, "hours", LocalDateTime::getHour);
    addPart(functions, "minutes", LocalDateTime::getMinute);
    addPart(functions, "seconds", LocalDateTime::getSecond);
    addPart(functions, "milliseconds", time -> time.get(ChronoField.MILLI_OF_SECOND));
    addUnit(functions, "hours", 3_600 * SECOND);
    addUnit(functions, "minutes", 60 * SECOND);
    addUnit(functions, "seconds", SECOND);
    addUnit(functions, "milliseconds", MILLISECOND);
  }

  private static void addPart(Functions functions, String name, ToIntFunction<LocalDateTime> part) {
    functions.unary(
        "timestamp_to_" + name,
        (CelTimestamp value) -> new CelInt(part.applyAsInt(value.atOffset(0))));
    // cel-go names this overload differently for seconds.
    functions.binary(
        "timestamp_to_" + name + (name.equals("seconds") ? "_tz" : "_with_tz"),
        (CelTimestamp value, CelValue zone) -> inZone(value, zone.toString(), part));
  }

  private static void addUnit(Functions functions, String name, long nanos) {
    functions.unary(
        "duration_to_" + name, (CelDuration value) -> new CelInt(value.nanos() / nanos));
  }

  /// Returns a part of a time in a time zone.
  ///
  /// @param zone the name of a time zone, or an offset such as `-05:30`
  private static CelValue inZone(
      CelTimestamp time, String zone, ToIntFunction<LocalDateTime> part) {
    int colon = zone.indexOf(':');
    if (colon < 0) {
      return offset(zone, time.seconds())
          .<CelValue>map(offset -> new CelInt(part.applyAsInt(time.atOffset(offset))))
          .orElseGet(() -> new CelError("unknown time zone " + zone));
    }
    String hours = zone.substring(0, colon);
    String minutes = zone.substring(colon + 1);
    Optional<String> error = error(hours).or(() -> error(minutes));
    if (error.isPresent()) {
      return new CelError(error.get());
    }
    int sign = zone.startsWith("-") ? -1 : 1;
    int offset = Integer.parseInt(hours) * 60 + sign * Integer.parseInt(minutes);
    return new CelInt(part.applyAsInt(time.atOffset(offset * 60)));
  }

  /// Returns the seconds east of UTC; empty if the time zone is unknown.
  private static Optional<Integer> offset(String name, long seconds) {
    Optional<ZoneId> zone =
        name.equals("Local") ? Optional.of(ZoneId.systemDefault()) : TimeZones.find(name);
    return zone.map(
        id -> id.getRules().getOffset(Instant.ofEpochSecond(seconds)).getTotalSeconds());
  }

  private static Optional<String> error(String number) {
    return GoInteger.parse(number).filter(n -> n == n.intValue()).isPresent()
        ? Optional.empty()
        : Optional.of("strconv.Atoi: parsing " + FieldError.quote(number) + ": invalid syntax");
  }
}
