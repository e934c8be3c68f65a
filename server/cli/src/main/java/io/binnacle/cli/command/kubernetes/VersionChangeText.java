package io.binnacle.cli.command.kubernetes;

import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.command.TextTable;
import io.binnacle.spi.value.ObjectValue;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the plan and the progress of an upgrade or a rollback for people.
final class VersionChangeText {
  private static final int MAX_EXAMPLES = 5;

  private VersionChangeText() {}

  static void printPlan(ObjectValue plan, PrintStream out) {
    out.println("Kubernetes " + text(plan, "from") + " -> " + text(plan, "to"));
    printSection("Changes", changes(plan.object("changes").orElse(ObjectValue.empty())), out);
    printObjects(plan.object("objects").orElse(ObjectValue.empty()), out);
    printSection("Warnings", messages(plan.objects("warnings")), out);
    printSection("Blockers", messages(plan.objects("blockers")), out);
    out.println();
    out.flush();
  }

  private static void printSection(String title, List<String> lines, PrintStream out) {
    out.println();
    out.println(title + (lines.isEmpty() ? ": none" : ":"));
    lines.forEach(line -> out.println("  " + TerminalText.escaped(line)));
  }

  private static List<String> messages(List<ObjectValue> concerns) {
    return concerns.stream().map(concern -> text(concern, "message")).toList();
  }

  private static List<String> changes(ObjectValue changes) {
    List<String> lines = new ArrayList<>();
    addList("added resources", changes.texts("addedResources"), lines);
    addList("removed resources", changes.texts("removedResources"), lines);
    addList("enabled feature gates", changes.texts("enabledGates"), lines);
    addList("disabled feature gates", changes.texts("disabledGates"), lines);
    for (ObjectValue addon : changes.objects("addons")) {
      lines.add(
          "add-on %s: %s -> %s"
              .formatted(text(addon, "name"), text(addon, "from"), text(addon, "to")));
    }
    return lines;
  }

  private static void addList(String label, List<String> items, List<String> lines) {
    if (!items.isEmpty()) {
      lines.add(label + ": " + String.join(", ", items));
    }
  }

  private static void printObjects(ObjectValue objects, PrintStream out) {
    List<ObjectValue> all = objects.objects("findings");
    List<String> lines = findings(all.stream().filter(item -> !item.flag("system")).toList());
    objects
        .integer("omitted")
        .filter(count -> count > 0)
        .ifPresent(count -> lines.add(count + " more findings are not shown"));
    printSection("Stored objects", lines, out);
    List<String> system = findings(all.stream().filter(item -> item.flag("system")).toList());
    if (!system.isEmpty()) {
      printSection("Written by Binnacle or kubelets (no action needed)", system, out);
    }
  }

  private static List<String> findings(List<ObjectValue> findings) {
    List<String> lines = new ArrayList<>();
    for (ObjectValue finding : findings) {
      lines.add(
          Stream.of(
                  (text(finding, "resource") + " " + text(finding, "field")).strip(),
                  text(finding, "description"),
                  text(finding, "detail"))
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(": ")));
      List<String> examples = finding.texts("examples").stream().limit(MAX_EXAMPLES).toList();
      long more = finding.integer("count").orElse(0L) - examples.size();
      lines.add(
          "    "
              + String.join(", ", examples)
              + (more > 0 ? " and " + more + " more (see -o json)" : ""));
    }
    return lines;
  }

  static void printResult(ObjectValue result, PrintStream out) {
    out.println(
        (result.flag("changed")
                ? "The cluster's version is now "
                : "The cluster's version is already ")
            + text(result, "to")
            + ".");
    printProgress(result.object("status").orElse(ObjectValue.empty()), out);
  }

  static void printStatus(ObjectValue status, PrintStream out) {
    out.println("The cluster's version is " + text(status, "version") + ".");
    printProgress(status, out);
  }

  private static void printProgress(ObjectValue status, PrintStream out) {
    TextTable table = new TextTable();
    table.add("SERVER", "KUBERNETES", "STATE");
    boolean needsRestarts = false;
    for (ObjectValue server : status.objects("servers")) {
      boolean isBehind =
          server.has("version") && !server.text("version").equals(status.text("version"));
      String whileRunning = isBehind ? "needs a restart" : "running";
      table.add(
          text(server, "name"),
          server.text("version").orElse("-"),
          server.flag("running") ? whileRunning : "down");
      needsRestarts |= isBehind && server.flag("running");
    }
    table.print(out);
    if (needsRestarts) {
      out.println(
          "Next, restart these servers one at a time, and check with \"binnacle kubernetes status\"."
              + (status.flag("defaultsPending") ? " Then upgrade the kubelets." : ""));
      out.println("Until the last restart, any add-on and kubeadm controllers are paused.");
    } else if (status.flag("defaultsPending")) {
      out.println("The leader is setting the new defaults in stored objects.");
    }
    out.flush();
  }

  private static String text(ObjectValue object, String name) {
    return object.text(name).orElse("");
  }
}
