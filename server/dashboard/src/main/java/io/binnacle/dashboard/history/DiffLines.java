package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.diff.LineChanges;
import io.binnacle.apimachinery.diff.LineChanges.Change;
import io.binnacle.memory.RequestMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The lines in which two texts differ, with some context. The whole texts are compared, and only
/// the result is cut, so it always shows a difference.
///
/// Each line starts with `-`, `+`, a space, or `@` for a note such as `@line 238`.
final class DiffLines {
  private static final int CONTEXT = 3;
  private static final int MAX_LINE_LENGTH = 500;

  /// Aligning more lines between the first and the last difference would be slow.
  private static final int MAX_ALIGNED_LINES = 20_000;

  private static final int BYTES_PER_LINE = 128;

  /// What a line costs besides its characters, so that empty ones are limited too.
  private static final int LINE_OVERHEAD = 16;

  private final List<String> before;
  private final List<String> after;
  private final int lineLength;
  private final List<String> lines = new ArrayList<>();

  /// The characters that may still be added.
  private int room;

  private DiffLines(String before, String after, int length) {
    int end = before.endsWith("\n") && after.endsWith("\n") ? 1 : 0;
    this.before = List.of(before.substring(0, before.length() - end).split("\n", -1));
    this.after = List.of(after.substring(0, after.length() - end).split("\n", -1));
    this.lineLength = Math.min(length, MAX_LINE_LENGTH);
    this.room = Math.max(2 * length, 10 * (lineLength + LINE_OVERHEAD));
  }

  /// @param length about how many characters of each text are returned
  static List<String> between(String before, String after, int length) {
    RequestMemory memory = RequestMemory.current();
    try (RequestMemory.Scope _ = memory.scope()) {
      memory.reserve(BYTES_PER_LINE * (newlines(before) + newlines(after)));
      return new DiffLines(before, after, length).write();
    }
  }

  private static long newlines(String text) {
    return text.chars().filter(character -> character == '\n').count();
  }

  private List<String> write() {
    List<Change> changes = changes();
    int position = 0;
    for (int i = 0; i < changes.size(); i++) {
      if (room <= 0) {
        lines.add("@" + Phrase.counted(changes.size() - i, "more change"));
        break;
      }
      Change change = changes.get(i);
      int start = Math.max(position, change.beforeFrom() - CONTEXT);
      if (start > position) {
        lines.add("@line " + (change.afterFrom() - (change.beforeFrom() - start) + 1));
      }
      addContext(start, change.beforeFrom());
      List<String> removed = before.subList(change.beforeFrom(), change.beforeTo());
      List<String> added = after.subList(change.afterFrom(), change.afterTo());
      addSide("-", removed, added, added.isEmpty() ? 0 : room / 2);
      addSide("+", added, removed, 0);
      int next = i + 1 < changes.size() ? changes.get(i + 1).beforeFrom() : before.size();
      position = Math.min(next, change.beforeTo() + CONTEXT);
      addContext(change.beforeTo(), position);
    }
    return List.copyOf(lines);
  }

  /// Skips the equal lines at both ends first, which [LineChanges] does not align if they repeat.
  private List<Change> changes() {
    int start = equalLines(before, after);
    List<String> oldRest = before.subList(start, before.size());
    List<String> rest = after.subList(start, after.size());
    int end = equalLines(oldRest.reversed(), rest.reversed());
    List<String> old = oldRest.subList(0, oldRest.size() - end);
    List<String> current = rest.subList(0, rest.size() - end);
    List<Change> changes =
        Math.max(old.size(), current.size()) > MAX_ALIGNED_LINES
            ? List.of(new Change(0, old.size(), 0, current.size()))
            : LineChanges.between(old, current);
    return changes.stream()
        .map(
            each ->
                new Change(
                    start + each.beforeFrom(),
                    start + each.beforeTo(),
                    start + each.afterFrom(),
                    start + each.afterTo()))
        .toList();
  }

  private static int equalLines(List<String> one, List<String> other) {
    int position = Arrays.mismatch(one.toArray(), other.toArray());
    return position < 0 ? one.size() : position;
  }

  private void addContext(int from, int to) {
    before.subList(from, to).forEach(line -> add(" " + Excerpt.of(line, lineLength)));
  }

  /// Adds at least the first line.
  ///
  /// @param spared the room that is left for the other side
  private void addSide(String sign, List<String> side, List<String> other, int spared) {
    for (int i = 0; i < side.size(); i++) {
      if (i > 0 && room <= spared) {
        lines.add("@" + Phrase.counted(side.size() - i, "more line"));
        return;
      }
      add(sign + aroundDifference(side.get(i), i < other.size() ? other.get(i) : ""));
    }
  }

  private String aroundDifference(String line, String counterpart) {
    int common = Arrays.mismatch(line.toCharArray(), counterpart.toCharArray());
    if (common < lineLength * 3 / 4
        || Math.max(line.length(), counterpart.length()) <= lineLength) {
      return Excerpt.of(line, lineLength);
    }
    int start = common - lineLength / 4 - 1;
    start -= Character.isLowSurrogate(line.charAt(start)) && start > 0 ? 1 : 0;
    return "…" + Excerpt.of(line.substring(start), lineLength);
  }

  private void add(String line) {
    lines.add(line);
    room -= line.length() + LINE_OVERHEAD;
  }
}
