package io.binnacle.apimachinery.cron;

import io.binnacle.apimachinery.error.GoInteger;
import java.text.ParseException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The numbers that a field of a cron schedule allows.
///
/// @param isAny whether the field is `*`, so that it restricts nothing
record CronField(BitSet numbers, boolean isAny) {
  /// The kinds of fields, in their order.
  enum Kind {
    MINUTE(0, 59, ""),
    HOUR(0, 23, ""),
    DAY_OF_MONTH(1, 31, ""),
    MONTH(1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    DAY_OF_WEEK(0, 6, "sun mon tue wed thu fri sat");

    private final int first;
    private final int last;
    private final String names;

    Kind(int first, int last, String names) {
      this.first = first;
      this.last = last;
      this.names = names;
    }

    private long parse(String text) throws ParseException {
      int name = List.of(names.split(" ", -1)).indexOf(text.toLowerCase(Locale.ROOT));
      if (name >= 0 && !text.isEmpty()) {
        return (long) first + name;
      }
      return number(text);
    }
  }

  private static long number(String text) throws ParseException {
    Optional<String> error = GoInteger.error(text);
    if (error.isPresent()) {
      // robfig/cron calls Atoi, whose errors differ from those of ParseInt only in that name.
      throw malformed(
          "failed to parse int from " + text, error.get().replaceFirst("ParseInt", "Atoi"));
    }
    long number = Long.parseLong(text);
    if (number < 0) {
      throw malformed("negative number (" + number + ") not allowed", text);
    }
    return number;
  }

  private static ParseException malformed(String problem, String detail) {
    return new ParseException(problem + ": " + detail, 0);
  }

  /// Parses ranges with steps, such as `1-5,10-50/10`, names of months and days, and stars.
  static CronField parse(String text, Kind kind) throws ParseException {
    BitSet numbers = new BitSet();
    boolean isAny = false;
    for (String part : text.split(",", -1)) {
      if (!part.isEmpty()) {
        isAny |= addRange(part, kind, numbers);
      }
    }
    return new CronField(numbers, isAny);
  }

  /// @return whether the range is a star without steps
  private static boolean addRange(String text, Kind kind, BitSet numbers) throws ParseException {
    String[] rangeAndStep = text.split("/", -1);
    String[] limits = rangeAndStep[0].split("-", -1);
    // What follows a star up to the step has no meaning, and upstream allows anything there.
    boolean isStar = limits[0].equals("*") || limits[0].equals("?");
    long first = isStar ? kind.first : kind.parse(limits[0]);
    if (!isStar && limits.length > 2) {
      throw malformed("too many hyphens", text);
    }
    boolean hasStep = rangeAndStep.length > 1;
    long last;
    if (isStar || (hasStep && limits.length == 1)) {
      last = kind.last;
    } else {
      last = limits.length == 1 ? first : kind.parse(limits[1]);
    }
    if (rangeAndStep.length > 2) {
      throw malformed("too many slashes", text);
    }
    long step = hasStep ? number(rangeAndStep[1]) : 1;
    if (first < kind.first) {
      throw malformed(
          "beginning of range (" + first + ") below minimum (" + kind.first + ")", text);
    }
    if (last > kind.last) {
      throw malformed("end of range (" + last + ") above maximum (" + kind.last + ")", text);
    }
    if (first > last) {
      throw malformed(
          "beginning of range (" + first + ") beyond end of range (" + last + ")", text);
    }
    if (step == 0) {
      throw malformed("step of range should be a positive number", text);
    }
    for (int number = (int) first; number <= last; number++) {
      if ((number - first) % step == 0) {
        numbers.set(number);
      }
    }
    return isStar && step == 1;
  }

  boolean allows(int number) {
    return numbers.get(number);
  }
}
