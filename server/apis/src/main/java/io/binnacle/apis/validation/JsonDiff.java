package io.binnacle.apis.validation;

import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares two values as `go-difflib` does with their indented JSON, and prints a unified diff. It
/// finds the longest run of common lines first, then the longest runs before and after it. Pure.
public final class JsonDiff {
  private static final int CONTEXT = 3;
  private static final int MANY_LINES = 200;

  /// The limit of line comparisons, far beyond what real objects need. The search is quadratic in
  /// the worst case: lines that were not compared before the limit are printed as changed.
  private static final long MAX_COMPARISONS = 5_000_000;

  private final List<String> before;
  private final List<String> after;
  private final Map<String, List<Integer>> positionsInAfter = new HashMap<>();
  private final List<Run> runs = new ArrayList<>();
  private long comparisons;

  /// A run of lines that both texts have: where it begins in each, and its length.
  private record Run(int before, int after, int size) {}

  private JsonDiff(List<String> before, List<String> after) {
    this.before = before;
    this.after = after;
    for (int i = 0; i < after.size(); i++) {
      positionsInAfter.computeIfAbsent(after.get(i), _ -> new ArrayList<>()).add(i);
    }
    // Like difflib, ignores lines that occur often in a long text.
    int size = after.size();
    if (size >= MANY_LINES) {
      positionsInAfter.values().removeIf(places -> places.size() > size / 100 + 1);
    }
    findRuns(0, before.size(), 0, size);
    // The empty run at the end lets `unifiedDiff` find a difference after the last common line.
    runs.add(new Run(before.size(), size, 0));
  }

  /// The diff with a few lines of context; empty when the values are equal.
  public static String of(Value before, Value after) {
    return new JsonDiff(lines(before), lines(after)).unifiedDiff();
  }

  private static List<String> lines(Value value) {
    return List.of(IndentedJson.text(value).split("\n", -1));
  }

  private void findRuns(int beforeFrom, int beforeTo, int afterFrom, int afterTo) {
    Run best = longestRun(beforeFrom, beforeTo, afterFrom, afterTo);
    if (best.size() == 0 || comparisons > MAX_COMPARISONS) {
      return;
    }
    findRuns(beforeFrom, best.before(), afterFrom, best.after());
    if (!runs.isEmpty()
        && runs.getLast().before() + runs.getLast().size() == best.before()
        && runs.getLast().after() + runs.getLast().size() == best.after()) {
      Run last = runs.removeLast();
      runs.add(new Run(last.before(), last.after(), last.size() + best.size()));
    } else {
      runs.add(best);
    }
    findRuns(best.before() + best.size(), beforeTo, best.after() + best.size(), afterTo);
  }

  private Run longestRun(int beforeFrom, int beforeTo, int afterFrom, int afterTo) {
    int i = beforeFrom;
    int j = afterFrom;
    int size = 0;
    Map<Integer, Integer> lengths = Map.of();
    for (int at = beforeFrom; at < beforeTo && comparisons <= MAX_COMPARISONS; at++) {
      Map<Integer, Integer> next = new HashMap<>();
      List<Integer> positions = positionsInAfter.getOrDefault(before.get(at), List.of());
      comparisons += 1 + positions.size();
      for (int position : positions) {
        if (position >= afterFrom && position < afterTo) {
          int length = lengths.getOrDefault(position - 1, 0) + 1;
          next.put(position, length);
          if (length > size) {
            i = at - length + 1;
            j = position - length + 1;
            size = length;
          }
        }
      }
      lengths = next;
    }
    while (i > beforeFrom && j > afterFrom && before.get(i - 1).equals(after.get(j - 1))) {
      i--;
      j--;
      size++;
    }
    while (i + size < beforeTo
        && j + size < afterTo
        && before.get(i + size).equals(after.get(j + size))) {
      size++;
    }
    return new Run(i, j, size);
  }

  /// A difference: removed lines and added lines.
  private record Change(int beforeFrom, int beforeTo, int afterFrom, int afterTo) {}

  private String unifiedDiff() {
    List<Change> changes = new ArrayList<>();
    int i = 0;
    int j = 0;
    for (Run run : runs) {
      if (i < run.before() || j < run.after()) {
        changes.add(new Change(i, run.before(), j, run.after()));
      }
      i = run.before() + run.size();
      j = run.after() + run.size();
    }
    StringBuilder text = new StringBuilder();
    int from = 0;
    while (from < changes.size()) {
      int to = from + 1;
      while (to < changes.size()
          && changes.get(to).beforeFrom() - changes.get(to - 1).beforeTo() <= 2 * CONTEXT) {
        to++;
      }
      appendHunk(text, changes.subList(from, to));
      from = to;
    }
    return text.toString();
  }

  private void appendHunk(StringBuilder text, List<Change> changes) {
    Change first = changes.getFirst();
    Change last = changes.getLast();
    int lead = Math.min(CONTEXT, Math.min(first.beforeFrom(), first.afterFrom()));
    int trail =
        Math.min(CONTEXT, Math.min(before.size() - last.beforeTo(), after.size() - last.afterTo()));
    text.append("@@ -")
        .append(range(first.beforeFrom() - lead, last.beforeTo() + trail))
        .append(" +")
        .append(range(first.afterFrom() - lead, last.afterTo() + trail))
        .append(" @@\n");
    int at = first.beforeFrom() - lead;
    for (Change change : changes) {
      appendLines(text, " ", before.subList(at, change.beforeFrom()));
      appendLines(text, "-", before.subList(change.beforeFrom(), change.beforeTo()));
      appendLines(text, "+", after.subList(change.afterFrom(), change.afterTo()));
      at = change.beforeTo();
    }
    appendLines(text, " ", before.subList(at, at + trail));
  }

  private static String range(int from, int to) {
    int length = to - from;
    if (length == 1) {
      return Integer.toString(from + 1);
    }
    return (length == 0 ? from : from + 1) + "," + length;
  }

  private static void appendLines(StringBuilder text, String mark, List<String> lines) {
    lines.forEach(line -> text.append(mark).append(line).append('\n'));
  }
}
