package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The conditions of a node that sends no heartbeats.
final class UnknownConditions {

  /// `NetworkUnavailable` is not among them: it does not come from the kubelet.
  private static final List<String> TYPES =
      List.of("Ready", "MemoryPressure", "DiskPressure", "PIDPressure");

  private UnknownConditions() {}

  /// Returns the node with unknown conditions; the same as before if `Ready` is unknown already.
  static Node of(Node node, Instant now) {
    if (Nodes.readiness(node).orElse("").equals(Conditions.UNKNOWN)) {
      return node;
    }
    List<NodeCondition> conditions = new ArrayList<>();
    for (NodeCondition condition : node.status().conditions()) {
      boolean isStale =
          TYPES.contains(condition.type()) && !condition.status().equals(Conditions.UNKNOWN);
      conditions.add(
          isStale
              ? unknown(condition, "NodeStatusUnknown", "Kubelet stopped posting node status.", now)
              : condition);
    }
    for (String type : TYPES) {
      if (Conditions.find(node, type).isEmpty()) {
        var missing =
            new NodeCondition()
                .withType(type)
                .withLastHeartbeatTime(node.metadata().creationTimestamp());
        conditions.add(
            unknown(missing, "NodeStatusNeverUpdated", "Kubelet never posted node status.", now));
      }
    }
    return node.withStatus(status -> status.withConditions(conditions));
  }

  private static NodeCondition unknown(
      NodeCondition condition, String reason, String message, Instant now) {
    return condition
        .withStatus(Conditions.UNKNOWN)
        .withLastTransitionTime(now)
        .withReason(reason)
        .withMessage(message);
  }
}
