package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.history.Revision;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates, deletes and replaces pods as the `spec` of a StatefulSet demands. Each call does what
/// is possible now; the changes of the pods then cause the next reconciliation.
///
/// @param pods the existing pods by their ordinals
/// @param update the revision of the present template
/// @param current the revision from which a rolling update started
record PodReconciliation(
    StatefulSetRules rules,
    Map<Integer, Pod> pods,
    Revision current,
    Revision update,
    StatefulPods control,
    KubernetesFeatures features,
    Instant now) {
  /// The maximum number of pods that one reconciliation creates.
  private static final int MAX_CREATIONS = 500;

  /// @return the pods that the rolling update has deleted
  List<Pod> advance() throws SpiException, InterruptedException {
    if (rules.isRecreate() && deleteAllOutdated()) {
      return List.of();
    }
    boolean mayReplace = rules.isOrdered() ? advanceInOrder() : advanceInParallel();
    List<Pod> outdated =
        mayReplace && rules.isRollingUpdate()
            ? new OutdatedPods(rules, pods, update.name(), now).next(features)
            : List.of();
    for (Pod pod : outdated) {
      control.delete(pod);
    }
    return outdated;
  }

  /// @return whether any pod still has an old template
  private boolean deleteAllOutdated() throws SpiException, InterruptedException {
    List<Pod> outdated =
        pods.values().stream()
            .filter(pod -> !PodIdentity.revisionOf(pod).equals(update.name()))
            .toList();
    ConcurrentCalls.slowStart(outdated, control::delete).check();
    return !outdated.isEmpty();
  }

  /// Creates pods in ascending order, each after the one before it is available; then deletes
  /// surplus pods in descending order.
  ///
  /// @return whether the pods are complete
  private boolean advanceInOrder() throws SpiException {
    for (int ordinal : rules.ordinals()) {
      if (!ensure(ordinal)) {
        return false;
      }
    }
    List<Surplus> surplus = surplus();
    for (Surplus each : surplus) {
      control.claims().setOwners(each.pod(), each.ordinal());
    }
    if (surplus.isEmpty()) {
      return true;
    }
    // An unavailable pod is deleted only if it is the only one.
    Pod last = surplus.getFirst().pod();
    if (isAvailable(last) || surplus.stream().skip(1).allMatch(each -> isAvailable(each.pod()))) {
      control.delete(last);
    }
    return false;
  }

  private boolean advanceInParallel() throws SpiException, InterruptedException {
    boolean deletesFirst = VersionChange.SURPLUS_PODS_DELETED_FIRST.isIn(features);
    if (deletesFirst) {
      deleteSurplus();
    }
    ConcurrentCalls.slowStart(
            ordinalsToEnsure(),
            ordinal -> {
              ensure(ordinal); // The other pods do not wait until it is available.
            })
        .check();
    if (!deletesFirst) {
      deleteSurplus();
    }
    return true;
  }

  private void deleteSurplus() throws SpiException, InterruptedException {
    ConcurrentCalls.slowStart(
            surplus(),
            each -> {
              control.claims().setOwners(each.pod(), each.ordinal());
              control.delete(each.pod());
            })
        .check();
  }

  /// Returns the ordinals of the existing pods and of the first missing ones.
  private List<Integer> ordinalsToEnsure() {
    List<Integer> ordinals = new ArrayList<>();
    int missing = 0;
    for (int ordinal : rules.ordinals()) {
      if (!pods.containsKey(ordinal) && ++missing > MAX_CREATIONS) {
        break;
      }
      ordinals.add(ordinal);
    }
    return ordinals;
  }

  /// A pod whose ordinal the StatefulSet no longer includes.
  private record Surplus(int ordinal, Pod pod) {}

  /// Returns the surplus pods, the one with the highest ordinal first.
  private List<Surplus> surplus() {
    return pods.entrySet().stream()
        .filter(entry -> !rules.contains(entry.getKey()))
        .map(entry -> new Surplus(entry.getKey(), entry.getValue()))
        .sorted(Comparator.comparingInt(Surplus::ordinal).reversed())
        .toList();
  }

  /// Creates a pod if it is missing, and replaces it if it has ended.
  ///
  /// @return whether it is available
  private boolean ensure(int ordinal) throws SpiException {
    Optional<Pod> pod = pod(ordinal);
    if (pod.isEmpty()) {
      control.create(ordinal, rules.isCreatedFromOldTemplate(ordinal, features) ? current : update);
      return false;
    }
    if (Pods.hasEnded(pod.get())) {
      control.delete(pod.get());
      return false;
    }
    boolean isAvailable = isAvailable(pod.get());
    // As in Kubernetes, an ordered StatefulSet stops at an unavailable pod. So a new retention
    // policy waits, and a pod that was scaled down takes its claims along if it is needed again.
    if (isAvailable || !rules.isOrdered()) {
      control.restore(pod.get(), ordinal);
    } else if (pod.get().status().phase().equals("Pending")) {
      control.restoreClaims(pod.get(), ordinal);
    }
    return isAvailable;
  }

  private Optional<Pod> pod(int ordinal) {
    return Optional.ofNullable(pods.get(ordinal));
  }

  private boolean isAvailable(Pod pod) {
    return rules.isAvailable(pod, now);
  }
}
