package io.binnacle.discovery;

import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.TreeMap;

/// The Kubernetes version that the server reports at `/version`.
public final class ServerVersion {
  public static final String MAJOR = "1";
  public static final String MINOR = "36";
  public static final String MAJOR_MINOR = MAJOR + "." + MINOR;
  public static final String KUBERNETES = "v1.36.3+binnacle";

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
  public static Map<String, String> labels() {
    ObjectValue document = document();
    Map<String, String> labels = new TreeMap<>();
    LABELS.forEach((label, field) -> labels.put(label, document.text(field).orElse("")));
    return labels;
  }

  static ObjectValue document() {
    return ObjectValue.builder()
        .put("major", MAJOR)
        .put("minor", MINOR)
        .put("emulationMajor", MAJOR)
        .put("emulationMinor", MINOR)
        .put("minCompatibilityMajor", MAJOR)
        .put("minCompatibilityMinor", "35")
        .put("gitVersion", KUBERNETES)
        .put("gitCommit", "binnacle")
        .put("gitTreeState", "")
        .put("buildDate", "1970-01-01T00:00:00Z")
        .put("goVersion", "none")
        .put("compiler", "javac")
        .put("platform", "jvm/" + Runtime.version().feature())
        .build();
  }
}
