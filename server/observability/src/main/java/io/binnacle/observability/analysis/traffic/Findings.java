package io.binnacle.observability.analysis.traffic;

import io.binnacle.embedded.AnalysisReport;
import io.binnacle.observability.analysis.traffic.UnusedPermissions.Action;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings of one or more control planes, without duplicates. Not thread-safe.
public final class Findings {
  private static final int MAX_FINDINGS = 200;

  /// Notes leave room for problems.
  private static final int MAX_NOTES = 50;

  private record Key(Finding.Kind kind, String subject) {}

  private final Map<Key, Finding> findings = new LinkedHashMap<>();

  /// By user, the permissions that no control plane has seen in use.
  private final Map<String, List<Action>> unused = new LinkedHashMap<>();

  void add(Finding finding) {
    Key key = new Key(finding.kind(), finding.subject());
    if (findings.containsKey(key) || size() < (finding.isProblem() ? MAX_FINDINGS : MAX_NOTES)) {
      findings.merge(key, finding, Finding::merge);
    }
  }

  void addUnused(String user, List<Action> actions) {
    if (unused.containsKey(user) || size() < MAX_NOTES) {
      unused.merge(user, actions, Findings::common);
    }
  }

  private static List<Action> common(List<Action> first, List<Action> second) {
    return first.stream().filter(new HashSet<>(second)::contains).toList();
  }

  private int size() {
    return findings.size() + unused.size();
  }

  public void addAll(Findings other) {
    other.findings.values().forEach(this::add);
    other.unused.forEach(this::addUnused);
  }

  public AnalysisReport report() {
    Stream<Finding> unusedNotes =
        unused.entrySet().stream()
            .filter(entry -> !entry.getValue().isEmpty())
            .map(entry -> UnusedPermissions.note(entry.getKey(), entry.getValue()));
    List<Finding> sorted =
        Stream.concat(findings.values().stream(), unusedNotes)
            .filter(finding -> !isPartOfFight(finding))
            .sorted(
                Comparator.comparing((Finding finding) -> !finding.isProblem())
                    .thenComparing(Finding::kind))
            .toList();
    String text = sorted.stream().flatMap(Finding::lines).collect(Collectors.joining("\n"));
    return new AnalysisReport(
        (int) sorted.stream().filter(Finding::isProblem).count(),
        size() < MAX_FINDINGS
            ? text
            : text + "\nthe analysis keeps only the first " + MAX_FINDINGS + " findings");
  }

  private boolean isPartOfFight(Finding finding) {
    return finding.kind() == Finding.Kind.HOT_LOOP
        && findings.containsKey(new Key(Finding.Kind.FIGHT, finding.subject()));
  }
}
