package io.binnacle.apis.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Completion indexes of a Job, parsed from text such as `1,3-5,7`. Immutable.
///
/// @param intervals in ascending order, without overlaps
record CompletionIndexes(List<Interval> intervals) {
  private static final Pattern FRAGMENT = Pattern.compile("(?<first>[^-]*)(?:-(?<last>[^-]*))?");
  private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]{1,18}");

  /// The indexes from `first` to `last` inclusive.
  record Interval(long first, long last) {}

  /// Thrown when a text is not a valid list of indexes.
  static final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    Malformed(String message) {
      super(message);
    }

    String message() {
      return String.valueOf(getMessage());
    }
  }

  /// @param completions the Job's number of completions
  static CompletionIndexes parse(String text, long completions) throws Malformed {
    List<Interval> intervals = new ArrayList<>();
    for (String fragment : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      Matcher bounds = FRAGMENT.matcher(fragment);
      require(
          bounds.matches(),
          "the fragment \"%s\" violates the requirement that an index interval can have at most two"
              + " parts separated by '-'",
          fragment);
      long first = index(bounds.group("first"), completions);
      String last = bounds.group("last");
      Interval interval =
          new Interval(first, last == null ? first : above(first, index(last, completions)));
      above(intervals.isEmpty() ? -1 : intervals.getLast().last(), first);
      intervals.add(interval);
    }
    return new CompletionIndexes(intervals);
  }

  private static long index(String text, long completions) throws Malformed {
    require(
        NUMBER.matcher(text).matches(), "cannot convert string to integer for index: \"%s\"", text);
    long index = Long.parseLong(text);
    require(index < completions, "too large index: \"%s\"", text);
    return index;
  }

  /// Returns an index after checking that it is greater than another.
  private static long above(long lower, long index) throws Malformed {
    require(lower < index, "non-increasing order, previous: %s, current: %s", lower, index);
    return index;
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static void require(boolean holds, String format, Object... arguments) throws Malformed {
    if (!holds) {
      throw new Malformed(format.formatted(arguments));
    }
  }

  /// Returns the number of indexes.
  long total() {
    return intervals.stream().mapToLong(interval -> interval.last() - interval.first() + 1).sum();
  }

  /// Returns the first index that is in both lists; negative if there is none.
  long firstShared(CompletionIndexes other) {
    int i = 0;
    int j = 0;
    while (i < intervals.size() && j < other.intervals.size()) {
      Interval interval = intervals.get(i);
      Interval otherInterval = other.intervals.get(j);
      if (interval.last() < otherInterval.first()) {
        i++;
      } else if (otherInterval.last() < interval.first()) {
        j++;
      } else {
        return Math.max(interval.first(), otherInterval.first());
      }
    }
    return -1;
  }
}
