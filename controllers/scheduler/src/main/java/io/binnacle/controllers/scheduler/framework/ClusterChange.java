package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Node;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A change of an object that may make a waiting pod schedulable.
public sealed interface ClusterChange {

  /// Whether this is a change of a node in nothing that kube-scheduler reacts to.
  default boolean isHeartbeat() {
    return this instanceof OfNode node && !node.changes(ClusterChange::properties);
  }

  private static List<Object> properties(ParsedNode node) {
    Node object = node.object();
    return List.of(
        node.labels().json(),
        node.isUnschedulable(),
        object.spec().taints().json(),
        object.annotations().json(),
        object.status().allocatable().json(),
        object.status().declaredFeatures(),
        object.status().conditions().stream()
            .map(condition -> List.of(condition.type(), condition.status()))
            .collect(Collectors.toSet()));
  }

  /// A node was added, changed or removed.
  record OfNode(Optional<ParsedNode> before, Optional<ParsedNode> after) implements ClusterChange {
    /// Whether the node was added or removed, or has other labels now.
    public boolean changesLabels() {
      return changes(node -> node.labels().json());
    }

    /// Whether the node was added or removed, or a property has another value now.
    public boolean changes(Function<ParsedNode, ?> property) {
      return !before.map(property).equals(after.map(property));
    }

    /// Whether the node meets a condition now, and did not before.
    public boolean becomes(Predicate<ParsedNode> condition) {
      return after.filter(condition).isPresent() && before.filter(condition).isEmpty();
    }
  }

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
