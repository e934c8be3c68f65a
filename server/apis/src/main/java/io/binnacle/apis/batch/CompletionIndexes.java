package io.binnacle.apis.batch;

import java.util.ArrayList;
import java.util.List;

/// Completion indexes of a Job, parsed from text such as `1,3-5,7` as `validateIndexesFormat` does.
/// Immutable.
///
/// @param intervals the first and last index of each interval
/// @param total the number of indexes
record CompletionIndexes(List<long[]> intervals, long total) {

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
    List<long[]> intervals = new ArrayList<>();
    long total = 0;
    long last = -1;
    for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      long[] interval = interval(part, completions);
      if (!intervals.isEmpty() && last >= interval[0]) {
        throw new Malformed(
            "non-increasing order, previous: " + last + ", current: " + interval[0]);
      }
      total += interval[1] - interval[0] + 1;
      last = interval[1];
      intervals.add(interval);
    }
    return new CompletionIndexes(intervals, total);
  }

  private static long[] interval(String text, long completions) throws Malformed {
    String[] limits = text.split("-", -1);
    if (limits.length > 2) {
      throw new Malformed(
          "the fragment \""
              + text
              + "\" violates the requirement that an index interval can have at most two parts"
              + " separated by '-'");
    }
    long first = index(limits[0], completions);
    if (limits.length == 1) {
      return new long[] {first, first};
    }
    long last = index(limits[1], completions);
    if (first >= last) {
      throw new Malformed("non-increasing order, previous: " + first + ", current: " + last);
    }
    return new long[] {first, last};
  }

  private static long index(String text, long completions) throws Malformed {
    if (!text.matches("\\+?[0-9]{1,18}")) {
      throw new Malformed("cannot convert string to integer for index: \"" + text + "\"");
    }
    long index = Long.parseLong(text.replace("+", ""));
    if (index >= completions) {
      throw new Malformed("too large index: \"" + text + "\"");
    }
    return index;
  }

  /// Returns the first index that is in both lists; negative if there is none.
  long firstShared(CompletionIndexes other) {
    int i = 0;
    int j = 0;
    while (i < intervals.size() && j < other.intervals.size()) {
      long[] interval = intervals.get(i);
      long[] otherInterval = other.intervals.get(j);
      if (interval[1] < otherInterval[0]) {
        i++;
      } else if (otherInterval[1] < interval[0]) {
        j++;
      } else {
        return Math.max(interval[0], otherInterval[0]);
      }
    }
    return -1;
  }
}
