package io.binnacle.apis.validation;

import io.binnacle.apimachinery.diff.LineChanges;
import io.binnacle.apimachinery.diff.LineChanges.Change;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Prints the unified diff of two values as indented JSON. Pure.
public final class JsonDiff {
  private static final int CONTEXT = 3;

  private final List<String> before;
  private final List<String> after;

  private JsonDiff(List<String> before, List<String> after) {
    this.before = before;
    this.after = after;
  }

  /// The diff with a few lines of context; empty when the values are equal.
  public static String of(Value before, Value after) {
    return new JsonDiff(lines(before), lines(after)).unifiedDiff();
  }

  private static List<String> lines(Value value) {
    return List.of(IndentedJson.text(value).split("\n", -1));
  }

  private String unifiedDiff() {
    List<Change> changes = LineChanges.between(before, after);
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
