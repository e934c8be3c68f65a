package io.binnacle.controllers.replicaset;

import io.binnacle.controllers.replicaset.ReplicaCounts.Group;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Counts the pods of each ReplicaSet as they change, so that creating pods and reporting on them
/// does not have to parse any. Thread-safe.
final class ReplicaCounter {
  private final String ownerKind;

  /// Has no empty map and no zero. Guarded by this.
  private final Map<Owner, Map<Group, Integer>> counts = new HashMap<>();

  /// Has the namespace, since owner references across namespaces have no effect.
  private record Owner(String namespace, String uid) {}

  /// All that a ReplicaSet's reconciliation depends on in one of its pods.
  ///
  /// @param readyChanged decides when the pod is available
  private record Replica(Owner owner, Group group, Optional<String> readyChanged) {}

  ReplicaCounter(String ownerKind) {
    this.ownerKind = ownerKind;
  }

  /// Must be called for each change of a pod.
  ///
  /// @return whether the change matters to an owner that the pod has or had
  boolean update(Optional<Pod> before, Optional<Pod> after) {
    Optional<Replica> removed = before.flatMap(this::replicaOf);
    Optional<Replica> added = after.flatMap(this::replicaOf);
    if (removed.equals(added)) {
      return false;
    }
    // In one step, or a reconciliation could replace a pod that has only changed.
    synchronized (this) {
      added.ifPresent(replica -> add(replica, 1));
      removed.ifPresent(replica -> add(replica, -1));
    }
    return true;
  }

  private Optional<Replica> replicaOf(Pod pod) {
    Optional<OwnerReference> controller = pod.controllerRef();
    if (controller.isEmpty() || !controller.get().kind().equals(ownerKind)) {
      return Optional.empty();
    }
    Owner owner = new Owner(pod.namespace(), controller.get().uid());
    return Group.of(pod).map(group -> new Replica(owner, group, readyChanged(pod)));
  }

  /// Times that are only compared stay text.
  private static Optional<String> readyChanged(Pod pod) {
    return Conditions.find(pod, "Ready").flatMap(ready -> ready.json().text("lastTransitionTime"));
  }

  private void add(Replica replica, int change) {
    Map<Group, Integer> groups = counts.computeIfAbsent(replica.owner(), _ -> new HashMap<>());
    groups.merge(
        replica.group(), change, (count, _) -> count + change == 0 ? null : count + change);
    if (groups.isEmpty()) {
      counts.remove(replica.owner());
    }
  }

  /// Returns the pods that `owner` controls, whether or not it still selects them.
  synchronized ReplicaCounts of(ResourceObject<?> owner) {
    return new ReplicaCounts(
        counts.getOrDefault(new Owner(owner.namespace(), owner.uid()), Map.of()));
  }
}
