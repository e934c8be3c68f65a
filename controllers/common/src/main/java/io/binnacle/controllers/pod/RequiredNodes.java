package io.binnacle.controllers.pod;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The nodes on which a pod may run by its `nodeSelector` and its required node affinity.
///
/// @param labels the labels that a node must have
public record RequiredNodes(ObjectValue labels, Optional<NodeSelector> affinity) {

  /// @param pod a pod, or a template of pods
  public static RequiredNodes of(ObjectValue pod) {
    return new RequiredNodes(
        pod.object("spec", "nodeSelector").orElse(ObjectValue.empty()),
        pod.object(
                "spec",
                "affinity",
                "nodeAffinity",
                "requiredDuringSchedulingIgnoredDuringExecution")
            .map(NodeSelector::of));
  }

  /// Whether the pod has neither, so that it may run on all nodes.
  public boolean isUnrestricted() {
    return labels.isEmpty() && affinity.isEmpty();
  }

  public boolean includes(Node node) {
    for (int i = 0; i < labels.size(); i++) {
      if (!node.labels().get(labels.nameAt(i)).equals(Optional.of(labels.valueAt(i)))) {
        return false;
      }
    }
    return affinity.isEmpty() || affinity.get().selects(node);
  }
}
