package io.binnacle.rehearse;

import io.binnacle.explore.state.ClusterState;
import io.binnacle.explore.state.ObjectName;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.ConfigMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A copy after a change.
///
/// @param changes all that the command has written, and what controllers have deleted besides Pods
record Outcome(
    ClusterCopy copy,
    Snapshot before,
    Snapshot after,
    ClusterState changes,
    Disruptions disruptions,
    Optional<String> nodeAutoscaler) {

  static Outcome of(ClusterCopy copy, Snapshot before) throws SpiException {
    Snapshot after = new Snapshot(copy);
    var changes = copy.journal().objects();
    Set<String> cordoned =
        changes.changed().values().stream()
            .flatMap(Optional::stream)
            .filter(
                object ->
                    Names.of(object).qualifiedKind().equals("Node")
                        && object.flag("spec", "unschedulable"))
            .map(Metadata::name)
            .collect(Collectors.toSet());
    return new Outcome(
        copy,
        before,
        after,
        changes,
        new Disruptions(before, after, copy.journal().podChanges(), cordoned),
        nodeAutoscalerOf(copy, after));
  }

  private static Optional<String> nodeAutoscalerOf(ClusterCopy copy, Snapshot snapshot) {
    if (copy.catalog().groups().containsKey("karpenter.sh")) {
      return Optional.of("Karpenter");
    }
    boolean hasClusterAutoscaler =
        copy.get(
                    ConfigMap.TYPE.resource(),
                    new ObjectKey("kube-system", "cluster-autoscaler-status"))
                .isPresent()
            || snapshot.workloads().keySet().stream()
                .anyMatch(name -> name.name().contains("cluster-autoscaler"));
    return Optional.of("Cluster Autoscaler").filter(_ -> hasClusterAutoscaler);
  }

  List<ObjectWrite> commandWrites() {
    return changes.writesBy(ObjectWrite.Author.STEP, 0);
  }

  /// Returns the objects that existed before the change, and are gone or terminating.
  Map<ObjectName, ObjectValue> deleted() {
    Map<ObjectName, ObjectValue> deleted = new LinkedHashMap<>();
    changes
        .originals()
        .forEach(
            (name, original) -> {
              boolean isGone = changes.changed().getOrDefault(name, Optional.empty()).isEmpty();
              if ((isGone || changes.isTerminating(name)) && !Metadata.isBeingDeleted(original)) {
                deleted.put(Names.plain(name), original);
              }
            });
    return deleted;
  }

  boolean isCustom(ObjectName object) {
    return !copy.catalog().isBuiltIn(object.group());
  }
}
