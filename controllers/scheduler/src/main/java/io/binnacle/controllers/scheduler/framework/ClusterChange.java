package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A change of an object that may make a waiting pod schedulable.
public sealed interface ClusterChange {

  /// Whether this is a change of a node in nothing that kube-scheduler reacts to.
  default boolean isHeartbeat() {
    return this instanceof OfNode(var before, var after)
        && before.map(ClusterChange::properties).equals(after.map(ClusterChange::properties));
  }

  private static List<Object> properties(Node node) {
    ObjectValue object = node.object();
    return List.of(
        node.labels(),
        node.isUnschedulable(),
        object.items("spec", "taints"),
        object.at("metadata", "annotations"),
        object.at("status", "allocatable"),
        object.items("status", "declaredFeatures"),
        object.objects("status", "conditions").stream()
            .map(condition -> List.of(condition.text("type"), condition.text("status")))
            .collect(Collectors.toSet()));
  }

  /// A node was added, changed or removed.
  record OfNode(Optional<Node> before, Optional<Node> after) implements ClusterChange {}

  /// The pods on the nodes changed: one was assigned, changed, ended or was removed. Or the waiting
  /// pod itself changed.
  record OfPod(Optional<PodInfo> before, Optional<PodInfo> after) implements ClusterChange {
    /// Whether a pod left its node.
    public boolean isRemoval() {
      return after.isEmpty();
    }

    /// Whether the waiting pod itself changed.
    public boolean isOf(PodInfo waiting) {
      return after.filter(pod -> pod.isSame(waiting)).isPresent();
    }
  }

  /// Another object changed, for example a PersistentVolumeClaim.
  record OfObject(
      GroupVersionResource resource, Optional<ObjectValue> before, Optional<ObjectValue> after)
      implements ClusterChange {}
}
