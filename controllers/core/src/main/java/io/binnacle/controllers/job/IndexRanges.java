package io.binnacle.controllers.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A set of completion indexes, in the form that `status.completedIndexes` has, e.g. `0,2-5`. It
/// takes memory for each range, not for each index.
///
/// @param ranges in ascending order, with gaps between them
record IndexRanges(List<Range> ranges) {
  static final IndexRanges NONE = new IndexRanges(List.of());
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,10})(?:-([0-9]{1,10}))?");

  /// Indexes without gaps, including the first and the last.
  record Range(int first, int last) {
    @Override
    public String toString() {
      return switch (last - first) {
        case 0 -> Integer.toString(first);
        case 1 -> first + "," + last;
        default -> first + "-" + last;
      };
    }
  }

  IndexRanges {
    ranges = List.copyOf(ranges);
  }

  static IndexRanges of(Collection<Integer> indexes) {
    return NONE.with(
        new IndexRanges(indexes.stream().map(index -> new Range(index, index)).toList()));
  }

  /// Parses a text. Ignores malformed parts.
  ///
  /// @param completions the number of indexes that the Job has; greater ones are left out
  static IndexRanges parse(String text, int completions) {
    List<Range> ranges = new ArrayList<>();
    for (String part : text.split(",", -1)) {
      parseRange(part, completions).ifPresent(ranges::add);
    }
    return NONE.with(new IndexRanges(ranges));
  }

  private static Optional<Range> parseRange(String text, int completions) {
    Matcher matcher = RANGE.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long first = Long.parseLong(matcher.group(1));
    long last = matcher.group(2) == null ? first : Long.parseLong(matcher.group(2));
    long limited = Math.min(last, completions - 1L);
    return first <= limited ? Optional.of(new Range((int) first, (int) limited)) : Optional.empty();
  }

  /// Returns the union of both sets.
  IndexRanges with(IndexRanges others) {
    List<Range> union = new ArrayList<>();
    Stream.concat(ranges.stream(), others.ranges.stream())
        .sorted(Comparator.comparingInt(Range::first))
        .forEach(
            next -> {
              if (union.isEmpty() || next.first() > union.getLast().last() + 1L) {
                union.add(next);
              } else {
                Range last = union.removeLast();
                union.add(new Range(last.first(), Math.max(last.last(), next.last())));
              }
            });
    return new IndexRanges(union);
  }

  boolean contains(int index) {
    int low = 0;
    int high = ranges.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ranges.get(middle).last() < index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < ranges.size() && ranges.get(low).first() <= index;
  }

  /// Returns the number of indexes.
  int size() {
    return ranges.stream().mapToInt(range -> range.last() - range.first() + 1).sum();
  }

  /// Returns the number of indexes that are in both sets.
  int sizeOfCommon(IndexRanges others) {
    int size = 0;
    int i = 0;
    int j = 0;
    while (i < ranges.size() && j < others.ranges.size()) {
      Range range = ranges.get(i);
      Range other = others.ranges.get(j);
      int first = Math.max(range.first(), other.first());
      size += Math.max(0, Math.min(range.last(), other.last()) - first + 1);
      if (range.last() < other.last()) {
        i++;
      } else {
        j++;
      }
    }
    return size;
  }

  /// Returns the lowest indexes that are not in the set.
  ///
  /// @param count the maximum number to return
  /// @param completions the number of indexes that the Job has
  List<Integer> missing(int count, int completions) {
    List<Integer> missing = new ArrayList<>();
    int candidate = 0;
    for (Range range : ranges) {
      for (; candidate < range.first() && missing.size() < count; candidate++) {
        missing.add(candidate);
      }
      candidate = range.last() + 1;
    }
    for (; candidate < completions && missing.size() < count; candidate++) {
      missing.add(candidate);
    }
    return missing;
  }

  @Override
  public String toString() {
    return String.join(",", ranges.stream().map(Range::toString).toList());
  }
}
