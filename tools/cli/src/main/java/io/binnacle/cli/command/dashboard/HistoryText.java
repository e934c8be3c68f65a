package io.binnacle.cli.command.dashboard;

import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.undelete.DeletionHint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The history of an object for a terminal, the oldest revision first.
final class HistoryText {

  /// The parts of the dashboard's response that are printed.
  record History(
      Position horizon,
      Optional<Position> lostStart,
      long omittedStatusUpdates,
      List<Revision> revisions) {}

  record Position(long revision, Optional<String> time, String reason) {
    String text() {
      return "revision " + revision + time.map(known -> " (" + known + ")").orElse("");
    }
  }

  record Revision(
      long revision,
      Optional<String> time,
      String type,
      Optional<Actor> actor,
      Optional<String> manager,
      Optional<String> subresource,
      Optional<String> description,
      List<Change> changes,
      long omittedChanges) {
    boolean deletes() {
      return type.equals("deleted")
          || changes.stream()
              .anyMatch(change -> change.path().equals("metadata.deletionTimestamp"));
    }
  }

  record Actor(Optional<String> name, Optional<String> evidence) {}

  record Change(
      String path, Optional<String> before, Optional<String> after, Optional<List<String>> diff) {
    /// Without the values, which may be those of a Secret.
    @Override
    public String toString() {
      return path;
    }
  }

  private HistoryText() {}

  /// @param undelete the last line if the object is deleted
  static List<String> lines(History history, String undelete) {
    List<Revision> revisions = history.revisions();
    List<String> lines = new ArrayList<>();
    if (revisions.isEmpty() || !revisions.getFirst().type().equals("created")) {
      lines.add(
          lostStart(history) + (revisions.isEmpty() ? " The object has not changed since." : ""));
    }
    if (history.omittedStatusUpdates() > 0) {
      lines.add("Status updates up to " + history.horizon().text() + " are left out.");
    }
    for (Revision revision : revisions) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.add(heading(revision));
      revision.description().ifPresent(text -> lines.add("  " + text));
      revision.changes().forEach(change -> addChange(change, lines));
      if (revision.omittedChanges() > 0) {
        lines.add("  and " + revision.omittedChanges() + " more fields");
      }
    }
    if (!revisions.isEmpty() && revisions.getLast().type().equals("deleted")) {
      lines.add("");
      if (revisions.stream()
          .filter(Revision::deletes)
          .findFirst()
          .flatMap(Revision::actor)
          .isEmpty()) {
        lines.add(DeletionHint.UNKNOWN_USER);
      }
      lines.add(undelete);
    }
    return lines.stream().map(TerminalText::escaped).toList();
  }

  /// Without a lost start, the history begins where the server has begun to keep it.
  private static String lostStart(History history) {
    Position start = history.lostStart().orElse(history.horizon());
    String end = start.text();
    return switch (start.reason()) {
      case "compaction" -> "Changes up to " + end + " are lost: the store has compacted them.";
      case "limit" -> "Changes up to " + end + " are left out: only the newest are shown.";
      default -> "Retained history starts after " + end + ".";
    };
  }

  private static String actor(Revision revision) {
    return revision
            .actor()
            .flatMap(Actor::name)
            .or(revision::manager)
            .map(name -> " by " + name)
            .orElse("")
        + revision.subresource().map(name -> " (" + name + ")").orElse("")
        + revision.actor().flatMap(Actor::evidence).map(text -> ", inferred: " + text).orElse("");
  }

  private static String heading(Revision revision) {
    return "revision "
        + revision.revision()
        + revision.time().map(time -> "  " + time).orElse("")
        + "  "
        + revision.type()
        + actor(revision);
  }

  private static void addChange(Change change, List<String> lines) {
    if (change.diff().isPresent()) {
      lines.add("  " + change.path() + ":");
      for (String line : change.diff().get()) {
        lines.add(line.isEmpty() ? "" : line.charAt(0) + "   " + line.substring(1));
      }
      return;
    }
    change.before().ifPresent(value -> addValue("- ", change.path(), value, lines));
    change.after().ifPresent(value -> addValue("+ ", change.path(), value, lines));
  }

  private static void addValue(String sign, String path, String yaml, List<String> lines) {
    if (yaml.contains("\n") || yaml.contains(": ") || yaml.startsWith("- ")) {
      lines.add(sign + path + ":");
      yaml.lines().forEach(line -> lines.add(sign + "  " + line));
    } else {
      lines.add(sign + path + ": " + yaml);
    }
  }
}
