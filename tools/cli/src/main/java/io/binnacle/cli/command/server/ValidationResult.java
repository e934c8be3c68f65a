package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The problems that `validate` has found, as text or JSON. A problem that several Kubernetes
/// versions have appears once.
final class ValidationResult {
  private final int objects;
  private final List<String> versions = new ArrayList<>();
  private final Map<ManifestProblem, Set<String>> versionsByProblem = new LinkedHashMap<>();

  private final boolean allowsIncomplete;

  ValidationResult(int objects, boolean allowsIncomplete) {
    this.allowsIncomplete = allowsIncomplete;
    this.objects = objects;
  }

  void add(String version, List<ManifestProblem> problems) {
    versions.add(version);
    problems.forEach(
        problem ->
            versionsByProblem.computeIfAbsent(problem, _ -> new LinkedHashSet<>()).add(version));
  }

  int exitStatus() {
    if (count(Severity.ERROR) > 0) {
      return ExitStatus.FAILURE;
    }
    return allowsIncomplete || count(Severity.INCOMPLETE) == 0
        ? ExitStatus.CLEAN
        : ExitStatus.UNCHECKED;
  }

  private String verdict() {
    if (count(Severity.ERROR) > 0) {
      return "invalid";
    }
    return count(Severity.INCOMPLETE) == 0 ? "valid" : "incomplete";
  }

  List<String> toLines() {
    String summary =
        "%s for Kubernetes %s: %s, %s, %s, %d unchecked"
            .formatted(
                verdict(),
                String.join(", ", versions),
                counted(objects, "object"),
                counted(count(Severity.ERROR), "error"),
                counted(count(Severity.WARNING), "warning"),
                count(Severity.UNCHECKED) + count(Severity.INCOMPLETE));
    return Stream.concat(sorted().map(this::line), Stream.of(summary)).toList();
  }

  private String line(ManifestProblem problem) {
    String template = problem.place().template();
    List<String> affected = versionsOf(problem);
    return TerminalText.plain(
        problem.place()
            + ": "
            + severity(problem)
            + ": "
            + problem.description()
            + (template.isEmpty() ? "" : " (from " + template + ")")
            + (affected.equals(versions)
                ? ""
                : " (Kubernetes " + String.join(", ", affected) + ")"));
  }

  ObjectValue toJson() {
    return ObjectValue.builder()
        .put("valid", exitStatus() == ExitStatus.CLEAN)
        .put("complete", count(Severity.INCOMPLETE) == 0)
        .put("kubernetesVersions", TextLists.of(versions))
        .put("objects", objects)
        .put("problems", new ListValue(sorted().map(this::json).toList()))
        .build();
  }

  private Value json(ManifestProblem problem) {
    return ObjectValue.builder()
        .put("severity", severity(problem))
        .put("file", problem.place().file())
        .put("line", problem.place().line())
        .put("template", problem.place().template())
        .put("object", problem.object())
        .put("field", problem.field())
        .put("message", problem.message())
        .put("kubernetesVersions", TextLists.of(versionsOf(problem)))
        .build();
  }

  private Stream<ManifestProblem> sorted() {
    return versionsByProblem.keySet().stream()
        .sorted(
            Comparator.comparing(
                ManifestProblem::place,
                Comparator.comparing(ManifestProblem.Place::file)
                    .thenComparingInt(ManifestProblem.Place::line)));
  }

  private List<String> versionsOf(ManifestProblem problem) {
    return List.copyOf(versionsByProblem.getOrDefault(problem, Set.of()));
  }

  private long count(Severity severity) {
    return versionsByProblem.keySet().stream()
        .filter(problem -> problem.severity() == severity)
        .count();
  }

  private static String severity(ManifestProblem problem) {
    return switch (problem.severity()) {
      case ERROR -> "error";
      case WARNING -> "warning";
      case UNCHECKED, INCOMPLETE -> "unchecked";
    };
  }

  private static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
