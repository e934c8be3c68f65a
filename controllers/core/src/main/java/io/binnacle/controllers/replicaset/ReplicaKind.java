package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// A kind whose objects keep a number of identical pods: ReplicaSet or ReplicationController.
record ReplicaKind(GroupVersionResource resource, GroupVersionKind kind) {
  static final ReplicaKind REPLICA_SET =
      new ReplicaKind(
          new GroupVersionResource("apps", "v1", "replicasets"),
          new GroupVersionKind("apps", "v1", "ReplicaSet"));

  /// The older form of ReplicaSets.
  static final ReplicaKind REPLICATION_CONTROLLER =
      new ReplicaKind(
          GroupVersionResource.core("replicationcontrollers"),
          new GroupVersionKind("", "v1", "ReplicationController"));

  boolean isReplicaSet() {
    return equals(REPLICA_SET);
  }

  /// Returns the selector of an object of this kind.
  LabelSelector selectorOf(ObjectValue owner) {
    return isReplicaSet()
        ? LabelSelector.of(owner.object("spec", "selector"))
        : LabelSelector.ofLabels(owner.object("spec", "selector").orElse(ObjectValue.empty()));
  }
}
