package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import java.util.AbstractList;
import java.util.List;

/// Reads the `spec` of a StatefulSet.
record StatefulSetSpec(ObjectValue set) {

  int replicas() {
    return FieldValues.number(set, "spec", "replicas");
  }

  private int firstOrdinal() {
    return FieldValues.number(set, "spec", "ordinals", "start");
  }

  /// Returns the ordinals of the pods that must exist, in ascending order. The list computes its
  /// items on access, since there can be billions.
  List<Integer> ordinals() {
    int first = firstOrdinal();
    int size = Math.min(replicas(), Integer.MAX_VALUE - first);
    return new AbstractList<>() {
      @Override
      public Integer get(int index) {
        return first + index;
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  boolean contains(int ordinal) {
    return ordinal >= firstOrdinal() && ordinal - firstOrdinal() < replicas();
  }

  /// Whether pods are created and deleted one after the other.
  boolean isOrdered() {
    return !set.hasTextAt("Parallel", "spec", "podManagementPolicy");
  }

  /// Whether pods with an old template are replaced; otherwise users delete them (`OnDelete`).
  boolean isRollingUpdate() {
    return set.hasTextAt("RollingUpdate", "spec", "updateStrategy", "type");
  }

  /// Whether a pod keeps the old template during a rolling update, since it is below the partition.
  boolean keepsOldTemplate(int ordinal) {
    return ordinal - firstOrdinal()
        < FieldValues.number(set, "spec", "updateStrategy", "rollingUpdate", "partition");
  }

  /// Whether a missing pod is created from the old template. Without `rollingUpdate` there is no
  /// partition, and the status shows which pods the rollout has not reached.
  boolean isCreatedFromOldTemplate(int ordinal) {
    boolean lacksPartition =
        isRollingUpdate() && set.object("spec", "updateStrategy", "rollingUpdate").isEmpty();
    return lacksPartition
        ? ordinal - firstOrdinal() < FieldValues.number(set, "status", "currentReplicas")
        : keepsOldTemplate(ordinal);
  }

  int minReadySeconds() {
    return FieldValues.number(set, "spec", "minReadySeconds");
  }

  /// Returns how many unused revisions to keep. A negative `revisionHistoryLimit` keeps all.
  int historyLimit() {
    int limit = set.integer("spec", "revisionHistoryLimit").map(Long::intValue).orElse(10);
    return limit < 0 ? Integer.MAX_VALUE : limit;
  }

  List<ObjectValue> claimTemplates() {
    return set.objects("spec", "volumeClaimTemplates");
  }

  /// Returns the name of a pod's claim.
  ///
  /// @param template an item of [#claimTemplates]
  String claimName(ObjectValue template, int ordinal) {
    return claimPrefix(template) + ordinal;
  }

  private String claimPrefix(ObjectValue template) {
    return ObjectMeta.name(template) + "-" + ObjectMeta.name(set) + "-";
  }

  /// Whether a name may be that of a pod's claim.
  boolean isClaimName(String name) {
    return claimTemplates().stream().anyMatch(template -> name.startsWith(claimPrefix(template)));
  }

  /// Whether the claims are deleted with the StatefulSet.
  boolean deletesClaimsWithSet() {
    return deletesClaims("whenDeleted");
  }

  /// Whether claims are deleted when there are fewer pods.
  boolean deletesClaimsOfSurplusPods() {
    return deletesClaims("whenScaled");
  }

  private boolean deletesClaims(String event) {
    return set.hasTextAt("Delete", "spec", "persistentVolumeClaimRetentionPolicy", event);
  }
}
