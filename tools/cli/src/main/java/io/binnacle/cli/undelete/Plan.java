package io.binnacle.cli.undelete;

import io.binnacle.cli.command.TerminalText;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What an undeletion will do, and what it will not. Not thread-safe.
final class Plan {
  /// In the order of the output.
  enum Remark {
    /// Stops the command without `--allow-incomplete`, as do the next two.
    CONFLICT("CONFLICT"),
    DATA_LOST("DATA LOST"),
    MISSING("MISSING"),
    REVIVES("revives"),
    REBINDS("rebinds"),
    CHANGES("changes"),
    EXISTS("exists"),
    LEAVES_OUT("leaves out");

    private final String label;

    Remark(String label) {
      this.label = label;
    }

    boolean isProblem() {
      return compareTo(MISSING) <= 0;
    }
  }

  private record Line(Remark remark, String subject, String text) {}

  private final Map<ObjectRef, Copy> copies =
      new TreeMap<>(Comparator.comparing(ObjectRef::kind).thenComparing(ObjectRef::toString));
  private final Set<ObjectRef> back = new HashSet<>();
  private final List<Line> lines = new ArrayList<>();
  private final Map<String, Integer> leftToControllers = new TreeMap<>();

  /// Returns what is to be restored, and what an earlier run has restored.
  List<Copy> copies() {
    return List.copyOf(copies.values());
  }

  /// Returns the copies of a kind that are not back yet.
  List<Copy> missing(String kind) {
    return missing().stream().filter(copy -> copy.name().is(kind)).toList();
  }

  List<Copy> missing() {
    return copies.values().stream().filter(copy -> !back.contains(copy.name())).toList();
  }

  Optional<Copy> find(ObjectRef name) {
    return Optional.ofNullable(copies.get(name));
  }

  void put(Copy copy) {
    copies.put(copy.name(), copy);
  }

  void markBack(Copy copy) {
    back.add(copy.name());
  }

  void change(Copy copy, ObjectValue changed, String how) {
    put(copy.with(changed));
    note(Remark.CHANGES, copy.name(), how);
  }

  /// Withdraws what was said about restoring the object.
  void drop(ObjectRef name, Remark remark, String why) {
    copies.remove(name);
    lines.removeIf(
        line ->
            line.remark().compareTo(Remark.REVIVES) >= 0 && line.subject().equals(name.toString()));
    note(remark, name, why);
  }

  void leaveToControllers(Copy copy) {
    copies.remove(copy.name());
    leftToControllers.merge(copy.name().plainKind(), 1, Integer::sum);
  }

  void note(Remark remark, Object subject, String text) {
    lines.add(new Line(remark, subject.toString(), text));
  }

  long problems() {
    return lines.stream().filter(line -> line.remark().isProblem()).count();
  }

  /// @param namesAll false to count the restored objects by kind
  List<String> text(boolean namesAll) {
    List<String> text = new ArrayList<>();
    missing().stream()
        .collect(Collectors.groupingBy(Copy::source, TreeMap::new, Collectors.toList()))
        .forEach(
            (source, all) -> {
              text.add(row("restores", objects(all.size()) + " from " + source));
              if (namesAll) {
                all.forEach(copy -> text.add(row("", copy.name().toString())));
              } else {
                text.add(
                    row(
                        "",
                        counts(
                            all.stream()
                                .collect(
                                    Collectors.toMap(
                                        copy -> copy.name().plainKind(),
                                        _ -> 1,
                                        Integer::sum,
                                        TreeMap::new)))));
              }
            });
    if (!back.isEmpty()) {
      text.add(row(Remark.EXISTS.label, objects(back.size()) + ", with the same UID"));
    }
    lines.stream()
        .sorted(Comparator.comparing(Line::remark))
        .forEach(line -> text.add(row(line.remark().label, line.subject() + ": " + line.text())));
    if (!leftToControllers.isEmpty()) {
      text.add(
          row(Remark.LEAVES_OUT.label, "what controllers create: " + counts(leftToControllers)));
    }
    return text.stream().map(TerminalText::escaped).toList();
  }

  static String objects(int count) {
    return count == 1 ? "1 object" : count + " objects";
  }

  private static String counts(Map<String, Integer> byKind) {
    return byKind.entrySet().stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .collect(Collectors.joining(", "));
  }

  private static String row(String label, String text) {
    return "%-11s %s".formatted(label, text);
  }
}
