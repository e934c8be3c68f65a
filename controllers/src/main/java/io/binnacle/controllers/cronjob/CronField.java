package io.binnacle.controllers.cronjob;

import java.text.ParseException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The numbers that a field of a cron schedule allows.
///
/// @param isAny whether the field is `*`, so that it restricts nothing
record CronField(BitSet numbers, boolean isAny) {
  /// What follows a star up to the step has no meaning, and upstream allows anything there.
  private static final Pattern RANGE =
      Pattern.compile("(?:[*?](?:-[^/]*+)?|([+\\w]++)(?:-([+\\w]++))?)(?:/(.++))?");

  private static final Pattern NUMBER = Pattern.compile("\\+?(?=[0-9])0*+([0-9]{0,19})");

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

    private int parse(String text) throws ParseException {
      int name = List.of(names.split(" ", -1)).indexOf(text.toLowerCase(Locale.ROOT));
      if (name >= 0) {
        return first + name;
      }
      return number(text);
    }
  }

  /// Numbers beyond all fields are alike.
  private static int number(String text) throws ParseException {
    Matcher number = NUMBER.matcher(text);
    if (!number.matches()) {
      throw new ParseException("failed to parse int from " + text, 0);
    }
    return number.group(1).length() > 3 ? 1000 : Integer.parseInt("0" + number.group(1));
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
    Matcher range = RANGE.matcher(text);
    if (!range.matches()) {
      throw new ParseException("malformed range: " + text, 0);
    }
    boolean isStar = range.group(1) == null;
    int first = isStar ? kind.first : kind.parse(range.group(1));
    int step = range.group(3) == null ? 1 : number(range.group(3));
    int last;
    if (isStar || (range.group(2) == null && range.group(3) != null)) {
      last = kind.last;
    } else {
      last = range.group(2) == null ? first : kind.parse(range.group(2));
    }
    if (first < kind.first || last > kind.last || first > last || step == 0) {
      throw new ParseException(
          "range outside of %d to %d: %s".formatted(kind.first, kind.last, text), 0);
    }
    for (int number = first; number <= last; number += step) {
      numbers.set(number);
    }
    return isStar && step == 1;
  }

  boolean allows(int number) {
    return numbers.get(number);
  }
}
