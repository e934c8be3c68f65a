package io.binnacle.cli.rehearse;

import io.binnacle.cli.command.TerminalText;
import io.binnacle.explore.state.ObjectName;
import io.binnacle.json.Json;
import io.binnacle.rehearse.Finding;
import io.binnacle.rehearse.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prints a [Report].
enum ReportFormat {
  TEXT {
    @Override
    List<String> lines(Report report) {
      List<String> lines = new ArrayList<>(List.of(column("copy") + summaryOf(report)));
      for (Row row : rowsOf(report)) {
        String subject = (row.subject() + " " + row.pods()).strip();
        lines.add(column(row.label()) + (subject.isEmpty() ? "" : subject + ": ") + row.cause());
      }
      lines.add(column("verdict") + verdictOf(report));
      return lines.stream().map(TerminalText::escaped).toList();
    }
  },

  MARKDOWN {
    @Override
    List<String> lines(Report report) {
      List<String> lines =
          new ArrayList<>(
              List.of(
                  "### Rehearsal: " + verdictOf(report), "", "Copy: " + summaryOf(report) + "."));
      List<Row> rows = rowsOf(report);
      if (!rows.isEmpty()) {
        lines.addAll(List.of("", "| Effect | Object | Ready Pods | Cause |", "|---|---|---|---|"));
      }
      for (Row row : rows) {
        String label =
            row.label().equals(row.label().toUpperCase(Locale.ROOT))
                ? "**" + row.label() + "**"
                : row.label();
        lines.add(
            "| %s | %s | %s | %s |"
                .formatted(label, code(row.subject()), row.pods(), code(row.cause())));
      }
      return lines;
    }
  },

  JSON {
    @Override
    List<String> lines(Report report) {
      JsonReport document =
          new JsonReport(
              lowercase(report.verdict()),
              report.release().toString(),
              report.objects(),
              report.existingProblems(),
              report.findings().stream().map(JsonFinding::of).toList(),
              report.unknown().stream()
                  .map(each -> new JsonUnknown(lowercase(each.type()), each.name(), each.reason()))
                  .toList());
      return List.of(Json.tree(document).toPrettyJson().stripTrailing());
    }
  };

  /// More objects than this with the same effect and cause share a row.
  private static final int MAX_ALIKE = 3;

  record JsonReport(
      String verdict,
      String kubernetesVersion,
      int objects,
      int existingProblems,
      List<JsonFinding> findings,
      List<JsonUnknown> unknown) {}

  record JsonFinding(
      String effect,
      boolean harmful,
      Optional<JsonObject> object,
      Optional<Finding.Pods> pods,
      String cause) {
    static JsonFinding of(Finding finding) {
      return new JsonFinding(
          lowercase(finding.effect()),
          finding.isHarmful(),
          finding
              .object()
              .map(
                  name -> new JsonObject(name.group(), name.kind(), name.namespace(), name.name())),
          finding.pods(),
          finding.cause());
    }
  }

  record JsonObject(String group, String kind, String namespace, String name) {}

  record JsonUnknown(String type, String name, String reason) {}

  /// @param label in capitals if it decides the verdict
  private record Row(String label, String kind, String name, String pods, String cause) {
    String subject() {
      return (kind + " " + name).strip();
    }
  }

  abstract List<String> lines(Report report);

  private static String lowercase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String column(String label) {
    return "%-10s ".formatted(label);
  }

  private static String summaryOf(Report report) {
    int problems = report.existingProblems();
    return String.format(
            Locale.ROOT, "%,d objects of Kubernetes %s", report.objects(), report.release())
        + (problems == 0
            ? ""
            : "; "
                + problems
                + (problems == 1 ? " existing problem is" : " existing problems are")
                + " left out");
  }

  private static String verdictOf(Report report) {
    return lowercase(report.verdict());
  }

  private static List<Row> rowsOf(Report report) {
    Map<Boolean, List<Row>> byHarm =
        report.findings().stream()
            .collect(
                Collectors.partitioningBy(
                    Finding::isHarmful,
                    Collectors.mapping(ReportFormat::rowOf, Collectors.toList())));
    List<Row> rows = new ArrayList<>(byHarm.getOrDefault(true, List.of()));
    report
        .unknown()
        .forEach(
            each ->
                rows.add(
                    new Row("UNKNOWN", lowercase(each.type()), each.name(), "", each.reason())));
    rows.addAll(byHarm.getOrDefault(false, List.of()));
    Map<Row, List<Row>> alike = new LinkedHashMap<>();
    for (Row row : rows) {
      Row key = row.pods().isEmpty() ? new Row(row.label(), row.kind(), "", "", row.cause()) : row;
      alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
    }
    return alike.values().stream().flatMap(group -> merged(group).stream()).toList();
  }

  private static List<Row> merged(List<Row> alike) {
    if (alike.size() <= MAX_ALIKE) {
      return alike;
    }
    Row first = alike.getFirst();
    String names = alike.stream().limit(MAX_ALIKE).map(Row::name).collect(Collectors.joining(", "));
    return List.of(
        new Row(
            first.label(),
            first.kind(),
            names + " and " + (alike.size() - MAX_ALIKE) + " more",
            "",
            first.cause()));
  }

  private static Row rowOf(Finding finding) {
    return new Row(
        finding.isHarmful() ? finding.effect().name() : lowercase(finding.effect()),
        finding.object().map(ObjectName::kind).orElse(""),
        finding.object().map(ObjectName::namespacedName).orElse(""),
        finding.pods().map(ReportFormat::describe).orElse(""),
        finding.cause());
  }

  private static String describe(Finding.Pods pods) {
    boolean dips = pods.lowest() < Math.min(pods.before().ready(), pods.after().ready());
    return pods.before() + " -> " + pods.after() + (dips ? " (lowest " + pods.lowest() + ")" : "");
  }

  /// In a code span, nothing that the cluster's objects say can become a link, an image or a
  /// mention.
  private static String code(String text) {
    return text.isEmpty()
        ? ""
        : "`" + TerminalText.escaped(text).replace('`', '\'').replace("|", "\\|") + "`";
  }
}
