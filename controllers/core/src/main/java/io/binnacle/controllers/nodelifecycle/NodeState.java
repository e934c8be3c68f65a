package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The parts of a node that the controller reacts to. A heartbeat changes none of them.
record NodeState(
    List<String> conditions, List<Value> taints, boolean isUnschedulable, ObjectValue labels) {

  static NodeState of(ObjectValue node) {
    return new NodeState(
        node.objects("status", "conditions").stream()
            .map(
                condition ->
                    condition.text("type").orElse("") + condition.text("status").orElse(""))
            .toList(),
        node.items("spec", "taints"),
        node.flag("spec", "unschedulable"),
        ObjectMeta.labels(node));
  }
}
