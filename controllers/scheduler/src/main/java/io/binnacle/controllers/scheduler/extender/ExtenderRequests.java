package io.binnacle.controllers.scheduler.extender;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Victims;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.function.Function;

/// Builds the bodies of requests to an extender. Their Go types have no JSON tags, so the names are
/// capitalized and unset fields are null.
///
/// @param isNodeCacheCapable whether the extender gets names and UIDs instead of whole objects
record ExtenderRequests(boolean isNodeCacheCapable) {
  /// Returns `ExtenderArgs`, for filter and prioritize.
  ObjectValue nodes(PodInfo pod, List<NodeInfo> nodes) {
    Value objects = NullValue.NULL;
    Value names = NullValue.NULL;
    if (isNodeCacheCapable) {
      names = list(nodes, node -> Value.of(node.name()));
    } else {
      objects =
          ObjectValue.of("metadata", ObjectValue.empty())
              .with("items", list(nodes, node -> node.node().object().json()));
    }
    return ObjectValue.builder()
        .put("Pod", objectOf(pod))
        .put("Nodes", objects)
        .put("NodeNames", names)
        .build();
  }

  /// Returns `ExtenderPreemptionArgs`.
  ObjectValue preemption(PodInfo pod, List<Victims> candidates) {
    ObjectValue.Builder byNode = ObjectValue.builder();
    for (Victims victims : candidates) {
      byNode.put(
          victims.node(),
          ObjectValue.builder()
              .put("Pods", list(victims.pods(), this::victim))
              .put("NumPDBViolations", victims.violations())
              .build());
    }
    ObjectValue victims = byNode.build();
    return ObjectValue.builder()
        .put("Pod", objectOf(pod))
        .put("NodeNameToVictims", isNodeCacheCapable ? NullValue.NULL : victims)
        .put("NodeNameToMetaVictims", isNodeCacheCapable ? victims : NullValue.NULL)
        .build();
  }

  private Value victim(PodInfo pod) {
    return isNodeCacheCapable ? ObjectValue.of("UID", Value.of(pod.uid())) : objectOf(pod);
  }

  /// Returns `ExtenderBindingArgs`.
  static ObjectValue binding(PodInfo pod, String node) {
    return ObjectValue.builder()
        .put("PodName", pod.key().name())
        .put("PodNamespace", pod.namespace())
        .put("PodUID", pod.uid())
        .put("Node", node)
        .build();
  }

  private static ObjectValue objectOf(PodInfo pod) {
    return pod.object().json().withoutAt("metadata", "managedFields");
  }

  private static <T> ListValue list(List<T> items, Function<T, Value> toValue) {
    return new ListValue(items.stream().map(toValue).toList());
  }
}
