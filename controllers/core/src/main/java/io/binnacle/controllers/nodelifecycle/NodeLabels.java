package io.binnacle.controllers.nodelifecycle;

import io.binnacle.views.core.v1.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The old names of labels, which nodes must have beside the new ones.
final class NodeLabels {
  private static final Map<String, String> OLD_NAMES =
      Map.of(
          "kubernetes.io/os", "beta.kubernetes.io/os",
          "kubernetes.io/arch", "beta.kubernetes.io/arch");

  private NodeLabels() {}

  /// Returns the labels to set; empty if all are right.
  static Map<String, String> missing(Node node) {
    Map<String, String> missing = new HashMap<>();
    for (Map.Entry<String, String> names : OLD_NAMES.entrySet()) {
      Optional<String> value = node.label(names.getKey());
      if (value.isPresent() && !node.label(names.getValue()).equals(value)) {
        missing.put(names.getValue(), value.get());
      }
    }
    return missing;
  }
}
