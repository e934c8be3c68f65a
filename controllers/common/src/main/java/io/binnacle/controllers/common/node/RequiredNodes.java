package io.binnacle.controllers.common.node;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.MapView;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.core.v1.PodSpec;
import java.util.Optional;

/// The nodes on which a pod may run by its `nodeSelector` and its required node affinity.
///
/// @param labels the labels that a node must have
public record RequiredNodes(MapView<String> labels, Optional<NodeMatcher> affinity) {

  public static RequiredNodes of(PodSpec spec) {
    NodeSelector required =
        spec.affinity().nodeAffinity().requiredDuringSchedulingIgnoredDuringExecution();
    return new RequiredNodes(spec.nodeSelector(), required.toOptional().map(NodeMatcher::of));
  }

  /// Whether the pod has neither, so that it may run on all nodes.
  public boolean isUnrestricted() {
    return labels.isEmpty() && affinity.isEmpty();
  }

  public boolean includes(ParsedNode node) {
    // This runs for each pod and node, so it does not use an iterator.
    ObjectValue required = labels.json();
    for (int i = 0; i < required.size(); i++) {
      if (!node.labels().json().get(required.nameAt(i)).equals(Optional.of(required.valueAt(i)))) {
        return false;
      }
    }
    return affinity.isEmpty() || affinity.get().selects(node);
  }
}
