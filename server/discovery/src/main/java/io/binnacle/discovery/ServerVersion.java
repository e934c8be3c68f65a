package io.binnacle.discovery;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.TreeMap;

/// The Kubernetes version that the server reports at `/version`.
public final class ServerVersion {
  private static final Map<String, String> LABELS =
      Map.of(
          "major", "major",
          "minor", "minor",
          "git_version", "gitVersion",
          "git_commit", "gitCommit",
          "git_tree_state", "gitTreeState",
          "build_date", "buildDate",
          "go_version", "goVersion",
          "compiler", "compiler",
          "platform", "platform");

  private ServerVersion() {}

  /// The labels of the metric `kubernetes_build_info`, which are fields of the document too.
  public static Map<String, String> labels(KubernetesVersion version) {
    ObjectValue document = document(version);
    Map<String, String> labels = new TreeMap<>();
    LABELS.forEach((label, field) -> labels.put(label, document.text(field).orElse("")));
    return labels;
  }

  static ObjectValue document(KubernetesVersion version) {
    String major = Integer.toString(version.major());
    String minor = Integer.toString(version.minor());
    return ObjectValue.builder()
        .put("major", major)
        .put("minor", minor)
        .put("emulationMajor", major)
        .put("emulationMinor", minor)
        .put("minCompatibilityMajor", major)
        .put("minCompatibilityMinor", Integer.toString(version.minor() - 1))
        .put("gitVersion", version.gitVersion())
        .put("gitCommit", "binnacle")
        .put("gitTreeState", "")
        .put("buildDate", "1970-01-01T00:00:00Z")
        .put("goVersion", "none")
        .put("compiler", "javac")
        .put("platform", "jvm/" + Runtime.version().feature())
        .build();
  }
}
