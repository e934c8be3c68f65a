package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
  static ObjectValue missing(ObjectValue node) {
    ObjectValue labels = ObjectMeta.labels(node);
    ObjectValue missing = ObjectValue.empty();
    for (Map.Entry<String, String> names : OLD_NAMES.entrySet()) {
      Optional<String> value = labels.text(names.getKey());
      if (value.isPresent() && !labels.text(names.getValue()).equals(value)) {
        missing = missing.with(names.getValue(), Value.of(value.get()));
      }
    }
    return missing;
  }
}
