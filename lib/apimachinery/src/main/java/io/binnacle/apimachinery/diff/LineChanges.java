package io.binnacle.apimachinery.diff;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds the lines in which two texts differ, aligned as in Kubernetes' messages. At first all of
/// the text is one change. Then stretches of equal lines are cut out of it, the longest first, as
/// far as they do not cross those before them.
public final class LineChanges {
  /// In a text with this many lines, lines that make up more than 1% of it align nothing.
  private static final int MANY_LINES = 200;

  // Limits of time and memory, far beyond what real objects need. Equal lines that are missed
  // because of them count as changed.
  private static final long MAX_COMPARISONS = 10_000_000;
  private static final int MAX_STRETCHES = 100_000;

  private static final Comparator<Stretch> BEST_FIRST =
      Comparator.<Stretch>comparingInt(stretch -> -stretch.size())
          .thenComparingInt(Stretch::before)
          .thenComparingInt(Stretch::after);

  /// Removed lines, and the lines that replace them. The ends are exclusive.
  public record Change(int beforeFrom, int beforeTo, int afterFrom, int afterTo) {}

  /// Equal lines: where they begin in each text, and their number.
  private record Stretch(int before, int after, int size) {
    /// Returns the part that is within a change; its size is not positive if there is none.
    Stretch within(Change change) {
      int skipped = Math.max(0, Math.max(change.beforeFrom - before, change.afterFrom - after));
      int end = Math.min(size, Math.min(change.beforeTo - before, change.afterTo - after));
      return new Stretch(before + skipped, after + skipped, end - skipped);
    }
  }

  private final List<String> before;
  private final List<String> after;

  /// The changes, by their first line in `before`.
  private final TreeMap<Integer, Change> changes = new TreeMap<>();

  private LineChanges(List<String> before, List<String> after) {
    this.before = before;
    this.after = after;
  }

  /// Returns the changes in the order of the text.
  public static List<Change> between(List<String> before, List<String> after) {
    return new LineChanges(before, after).find();
  }

  private List<Change> find() {
    keep(new Change(0, before.size(), 0, after.size()));
    SortedSet<Stretch> candidates = stretches();
    while (!candidates.isEmpty()) {
      Stretch best = candidates.removeFirst();
      // What was cut out is at least as long, so that the stretch overlaps at most one change.
      Map.Entry<Integer, Change> overlapped = changes.lowerEntry(best.before + best.size);
      if (overlapped != null) {
        Stretch usable = best.within(overlapped.getValue());
        if (usable.equals(best)) {
          cut(overlapped.getValue(), best);
        } else if (usable.size > 0) {
          candidates.add(usable);
        }
      }
    }
    // What is left may still begin with frequent lines that are equal.
    for (Change change : List.copyOf(changes.values())) {
      cut(change, new Stretch(change.beforeFrom, change.afterFrom, 0));
    }
    return List.copyOf(changes.values());
  }

  /// Replaces a change by its parts before and after a stretch, less the equal lines that adjoin
  /// the stretch.
  private void cut(Change change, Stretch stretch) {
    int offset = stretch.after - stretch.before;
    int from = stretch.before;
    while (isUnchanged(change, from - 1, offset)) {
      from--;
    }
    int to = stretch.before + stretch.size;
    while (isUnchanged(change, to, offset)) {
      to++;
    }
    changes.remove(change.beforeFrom);
    keep(new Change(change.beforeFrom, from, change.afterFrom, from + offset));
    keep(new Change(to, change.beforeTo, to + offset, change.afterTo));
  }

  private boolean isUnchanged(Change change, int line, int offset) {
    return new Stretch(line, line + offset, 1).within(change).size > 0
        && before.get(line).equals(after.get(line + offset));
  }

  private void keep(Change change) {
    if (change.beforeFrom < change.beforeTo || change.afterFrom < change.afterTo) {
      changes.put(change.beforeFrom, change);
    }
  }

  /// Returns the stretches without frequent lines, each as long as it can be.
  private SortedSet<Stretch> stretches() {
    Map<String, List<Integer>> places = new HashMap<>();
    for (int line = 0; line < after.size(); line++) {
      places.computeIfAbsent(after.get(line), _ -> new ArrayList<>()).add(line);
    }
    int frequent = after.size() < MANY_LINES ? Integer.MAX_VALUE : after.size() / 100 + 2;
    places.values().removeIf(lines -> lines.size() >= frequent);
    // Equal lines get the same number, since comparing long ones again and again would be slow.
    int[] left = numbered(before, places, -1);
    int[] right = numbered(after, places, -2);
    SortedSet<Stretch> found = new TreeSet<>(BEST_FIRST);
    int tooShort = 0;
    long comparisons = 0;
    for (int i = 0; i < left.length && comparisons <= MAX_COMPARISONS; i++) {
      for (int j : places.getOrDefault(before.get(i), List.of())) {
        comparisons++;
        if (i == 0 || j == 0 || left[i - 1] != right[j - 1]) {
          int differing = Arrays.mismatch(left, i, left.length, right, j, right.length);
          int size = differing < 0 ? left.length - i : differing;
          comparisons += size;
          if (size > tooShort) {
            found.add(new Stretch(i, j, size));
            tooShort = found.size() > MAX_STRETCHES ? found.removeLast().size : tooShort;
          }
        }
      }
    }
    return found;
  }

  private static int[] numbered(List<String> lines, Map<String, List<Integer>> places, int other) {
    return lines.stream()
        .mapToInt(line -> places.getOrDefault(line, List.of(other)).getFirst())
        .toArray();
  }
}
