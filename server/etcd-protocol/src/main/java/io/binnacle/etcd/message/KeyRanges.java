package io.binnacle.etcd.message;

import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Computes with ranges of keys.
public final class KeyRanges {
  private KeyRanges() {}

  /// Whether the range has room for exactly one key.
  public static boolean isSingle(KeyRange range) {
    Bytes start = range.start();
    return range
        .end()
        .filter(
            end ->
                end.length() == start.length() + 1
                    && end.at(start.length()) == 0
                    && end.startsWith(start))
        .isPresent();
  }

  /// Whether each key of `inner` is in `outer`.
  public static boolean covers(KeyRange outer, KeyRange inner) {
    return outer.contains(inner.start()) && compareEnds(inner, outer) <= 0;
  }

  /// Returns the keys that are in both; may be an empty range.
  public static KeyRange intersection(KeyRange one, KeyRange other) {
    return (compareEnds(one, other) <= 0 ? one : other).from(one.start()).from(other.start());
  }

  /// Returns what is left of the range without the holes, in ascending order.
  ///
  /// @param holes as [#union] returns them
  public static List<KeyRange> without(KeyRange range, List<KeyRange> holes) {
    List<KeyRange> parts = new ArrayList<>();
    KeyRange rest = range;
    for (KeyRange hole : holes) {
      KeyRange before = intersection(rest, new KeyRange(Bytes.empty(), Optional.of(hole.start())));
      if (!before.isEmpty()) {
        parts.add(before);
      }
      if (hole.end().isEmpty()) {
        return parts;
      }
      rest = rest.from(hole.end().get());
    }
    if (!rest.isEmpty()) {
      parts.add(rest);
    }
    return parts;
  }

  /// Returns the same keys as ranges in ascending order that neither overlap nor touch.
  public static List<KeyRange> union(Collection<KeyRange> ranges) {
    List<KeyRange> sorted =
        ranges.stream()
            .filter(range -> !range.isEmpty())
            .sorted(Comparator.comparing(KeyRange::start))
            .toList();
    List<KeyRange> union = new ArrayList<>();
    for (KeyRange range : sorted) {
      if (union.isEmpty() || endsBefore(union.getLast(), range.start())) {
        union.add(range);
      } else if (compareEnds(range, union.getLast()) > 0) {
        union.add(new KeyRange(union.removeLast().start(), range.end()));
      }
    }
    return List.copyOf(union);
  }

  private static boolean endsBefore(KeyRange range, Bytes key) {
    return range.end().filter(end -> end.compareTo(key) < 0).isPresent();
  }

  private static int compareEnds(KeyRange one, KeyRange other) {
    if (one.end().isEmpty() || other.end().isEmpty()) {
      return Boolean.compare(one.end().isEmpty(), other.end().isEmpty());
    }
    return one.end().get().compareTo(other.end().get());
  }
}
