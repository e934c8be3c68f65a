package io.binnacle.apimachinery.cron;

import io.binnacle.apimachinery.error.GoInteger;
import java.text.ParseException;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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
      // The message differs from the usual one for integers only in this name.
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
    for (String part : new LinkedHashSet<>(List.of(text.split(",", -1)))) {
      if (!part.isEmpty()) {
        Term term = Term.parse(part, kind);
        Optional<String> error = term.error(kind);
        if (error.isPresent()) {
          throw malformed(error.get(), part);
        }
        term.numbers().forEach(numbers::set);
        isAny |= term.isStar && term.step == 1;
      }
    }
    return new CronField(numbers, isAny);
  }

  /// Every `step`th number from `first` to `last`.
  private record Term(long first, long last, long step, boolean isStar) {
    /// Splits any text. What follows a star and a hyphen has no meaning.
    private static final Pattern PARTS =
        Pattern.compile(
            "(?s)(?:[*?](?:-[^/]*+)?|(?<first>[^-/]*+)(?:-(?<last>[^/]*+))?)(?:/(?<step>.*+))?\\z");

    static Term parse(String text, Kind kind) throws ParseException {
      MatchResult parts = PARTS.matcher(text).results().findFirst().orElseThrow();
      boolean isStar = parts.group("first") == null;
      String last = parts.group("last");
      String step = parts.group("step");
      long first = isStar ? kind.first : kind.parse(parts.group("first"));
      // `5` is a single number, but `5/10` continues to the maximum.
      long impliedLast = isStar || step != null ? kind.last : first;
      return new Term(
          first,
          last == null ? impliedLast : kind.parse(without("-", last, "too many hyphens", text)),
          step == null ? 1 : number(without("/", step, "too many slashes", text)),
          isStar);
    }

    private static String without(String separator, String part, String error, String text)
        throws ParseException {
      if (part.contains(separator)) {
        throw malformed(error, text);
      }
      return part;
    }

    Optional<String> error(Kind kind) {
      String beginning = "beginning of range (" + first + ")";
      if (first < kind.first) {
        return Optional.of(beginning + " below minimum (" + kind.first + ")");
      }
      if (last > kind.last) {
        return Optional.of("end of range (" + last + ") above maximum (" + kind.last + ")");
      }
      if (first > last) {
        return Optional.of(beginning + " beyond end of range (" + last + ")");
      }
      return step == 0
          ? Optional.of("step of range should be a positive number")
          : Optional.empty();
    }

    IntStream numbers() {
      return IntStream.rangeClosed((int) first, (int) last).filter(n -> (n - first) % step == 0);
    }
  }

  boolean allows(int number) {
    return numbers.get(number);
  }
}
