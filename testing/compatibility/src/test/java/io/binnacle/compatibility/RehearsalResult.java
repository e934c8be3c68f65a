package io.binnacle.compatibility;

import static io.binnacle.compatibility.StandInNodes.text;

import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/// What a change has done, or what `rehearse` says that it will do.
///
/// @param harmed the workloads that suffer
/// @param affected also those whose Pods are replaced, added or removed without harm
record RehearsalResult(String verdict, Set<String> harmed, Set<String> affected) {
  RehearsalResult {
    harmed = new TreeSet<>(harmed);
    affected = new TreeSet<>(affected);
  }

  /// Reads the JSON report. It may name only the case's own workloads.
  static RehearsalResult ofReport(String json, String namespace) {
    JsonNode report = StandInNodes.JSON.readTree(json);
    Set<String> harmed = new TreeSet<>();
    Set<String> affected = new TreeSet<>();
    for (JsonNode finding : report.path("findings")) {
      JsonNode object = finding.path("object");
      if (text(object, "/kind").matches("Deployment|StatefulSet|DaemonSet|CronJob|Pod")
          && !text(finding, "/effect").equals("changed")) {
        String name =
            text(object, "/namespace").replaceFirst("^" + namespace + "$", "")
                + text(object, "/name");
        affected.add(name);
        if (finding.path("harmful").asBoolean()) {
          harmed.add(name);
        }
      }
    }
    return new RehearsalResult(text(report, "/verdict"), harmed, affected);
  }
}
