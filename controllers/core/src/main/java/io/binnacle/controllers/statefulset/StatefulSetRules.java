package io.binnacle.controllers.statefulset;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;

/// What follows from the `spec` of a StatefulSet for its pods and PVCs.
record StatefulSetRules(StatefulSet set) {

  int replicas() {
    return set.spec().replicas().orElse(0);
  }

  private int firstOrdinal() {
    return set.spec().ordinals().start();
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
    return !set.spec().podManagementPolicy().equals("Parallel");
  }

  /// Whether all pods with an old template must be gone before one with the new template starts.
  boolean isRecreate() {
    return set.spec().updateStrategy().type().equals("Recreate");
  }

  /// Whether pods with an old template are replaced a few at a time.
  boolean isRollingUpdate() {
    return set.spec().updateStrategy().type().equals("RollingUpdate");
  }

  /// Whether a pod keeps the old template during a rolling update, since it is below the partition.
  boolean keepsOldTemplate(int ordinal) {
    return ordinal - firstOrdinal() < partition();
  }

  int partition() {
    return set.spec().updateStrategy().rollingUpdate().partition().orElse(0);
  }

  /// Whether a missing pod is created from the old template. Without `rollingUpdate` there is no
  /// partition, and the status shows which pods the rollout has not reached. If such a pod would be
  /// deleted at once, it gets the new template: otherwise that could repeat forever.
  boolean isCreatedFromOldTemplate(int ordinal, KubernetesFeatures features) {
    boolean lacksPartition =
        isRollingUpdate() && !set.spec().updateStrategy().rollingUpdate().isPresent();
    boolean isDeletedAtOnce = !isOrdered() && OutdatedPods.replacesUnavailable(features);
    return (lacksPartition && !isDeletedAtOnce)
        ? ordinal - firstOrdinal() < set.status().currentReplicas()
        : keepsOldTemplate(ordinal);
  }

  /// Returns how many of some pods may be unavailable during a rolling update; at least one.
  int maxUnavailable(int pods) {
    return set.spec()
        .updateStrategy()
        .rollingUpdate()
        .maxUnavailable()
        .map(limit -> Math.max(1, limit.scaledDown(pods)))
        .orElse(1);
  }

  boolean isAvailable(Pod pod, Instant now) {
    return pod.status().phase().equals("Running")
        && Pods.isAvailable(pod, minReadySeconds(), now)
        && !pod.isBeingDeleted();
  }

  int minReadySeconds() {
    return set.spec().minReadySeconds();
  }

  /// Returns how many unused revisions to keep. A negative `revisionHistoryLimit` keeps all.
  int historyLimit() {
    int limit = set.spec().revisionHistoryLimit().orElse(10);
    return limit < 0 ? Integer.MAX_VALUE : limit;
  }

  List<PersistentVolumeClaim> claimTemplates() {
    return set.spec().volumeClaimTemplates();
  }

  /// Returns the name of a pod's claim.
  ///
  /// @param template an item of [#claimTemplates]
  String claimName(PersistentVolumeClaim template, int ordinal) {
    return claimPrefix(template) + ordinal;
  }

  private String claimPrefix(PersistentVolumeClaim template) {
    return template.name() + "-" + set.name() + "-";
  }

  /// Whether a name may be that of a pod's claim.
  boolean isClaimName(String name) {
    return claimTemplates().stream().anyMatch(template -> name.startsWith(claimPrefix(template)));
  }

  /// Whether the claims are deleted with the StatefulSet.
  boolean deletesClaimsWithSet() {
    return set.spec().persistentVolumeClaimRetentionPolicy().whenDeleted().equals("Delete");
  }

  /// Whether claims are deleted when there are fewer pods.
  boolean deletesClaimsOfSurplusPods() {
    return set.spec().persistentVolumeClaimRetentionPolicy().whenScaled().equals("Delete");
  }
}
