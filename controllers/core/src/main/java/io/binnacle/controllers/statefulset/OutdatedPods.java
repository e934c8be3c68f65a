package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the pods that a rolling update deletes next.
///
/// @param pods the existing pods by their ordinals
/// @param revision the name of the revision of the present template
record OutdatedPods(StatefulSetRules rules, Map<Integer, Pod> pods, String revision, Instant now) {
  /// Returns the pods, the one with the highest ordinal first.
  List<Pod> next(KubernetesFeatures features) {
    if (!FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET.isEnabledIn(features)) {
      return nextInOrder().stream().toList();
    }
    List<Pod> outdated =
        pods.entrySet().stream()
            .filter(pod -> rules.contains(pod.getKey()) && !rules.keepsOldTemplate(pod.getKey()))
            .sorted(Map.Entry.<Integer, Pod>comparingByKey().reversed())
            .map(Map.Entry::getValue)
            .filter(this::needsReplacement)
            .toList();
    long budget = budget(VersionChange.MAX_UNAVAILABLE_ABOVE_PARTITION.isIn(features));
    if (!replacesUnavailable(features)) {
      return outdated.stream().limit(budget).toList();
    }
    // Replacing a pod that is unavailable anyway costs nothing, and may repair it.
    return Stream.concat(
            outdated.stream().filter(pod -> !isAvailable(pod)),
            outdated.stream().filter(this::isAvailable).limit(budget))
        .toList();
  }

  /// Whether a pod with an old template is deleted as soon as it is unavailable, even out of order.
  static boolean replacesUnavailable(KubernetesFeatures features) {
    return FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET.isEnabledIn(features)
        && VersionChange.UNAVAILABLE_PODS_REPLACED.isIn(features);
  }

  /// Returns how many more pods may become unavailable. Missing pods are unavailable too.
  private long budget(boolean startsAtPartition) {
    int counted = Math.max(0, rules.replicas() - (startsAtPartition ? rules.partition() : 0));
    long available =
        pods.entrySet().stream()
            .filter(pod -> rules.contains(pod.getKey()) && isAvailable(pod.getValue()))
            .filter(pod -> !startsAtPartition || !rules.keepsOldTemplate(pod.getKey()))
            .count();
    return Math.max(0, rules.maxUnavailable(counted) - (counted - available));
  }

  /// Returns the last pod with an old template, unless one after it is not available yet.
  private Optional<Pod> nextInOrder() {
    for (int ordinal : rules.ordinals().reversed()) {
      Optional<Pod> pod = Optional.ofNullable(pods.get(ordinal));
      if (pod.isEmpty() || rules.keepsOldTemplate(ordinal)) {
        break;
      }
      if (needsReplacement(pod.get())) {
        return pod;
      }
      if (!isAvailable(pod.get())) {
        break;
      }
    }
    return Optional.empty();
  }

  private boolean needsReplacement(Pod pod) {
    return !PodIdentity.revisionOf(pod).equals(revision) && !pod.isBeingDeleted();
  }

  private boolean isAvailable(Pod pod) {
    return rules.isAvailable(pod, now);
  }
}
