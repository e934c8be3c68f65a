package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.apps.v1.StatefulSetStatus;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// Computes the `status` of a StatefulSet, by which `kubectl rollout status` follows a rolling
/// update.
record PodCounts(
    StatefulSetRules rules, Collection<Pod> pods, KubernetesVersion version, Instant now) {

  private static final String PROGRESSING = "Progressing";

  /// Returns the StatefulSet with its new status; the same as before if nothing has changed.
  ///
  /// @param current the revision from which a rolling update started
  /// @param update the revision of the present template
  StatefulSet update(Revision current, RevisionHistory.Current update) {
    String newest = update.revision().name();
    int ready = count(PodCounts::isReady);
    int updated = countOf(newest);
    boolean isComplete =
        (rules.isRollingUpdate() || VersionChange.ON_DELETE_UPDATE_COMPLETES.isIn(version))
            && updated == rules.replicas()
            && ready == rules.replicas()
            && pods.size() == rules.replicas();
    StatefulSet set = rules.set();
    StatefulSetStatus status =
        new StatefulSetStatus()
            .withObservedGeneration(set.metadata().generation())
            .withReplicas(pods.size())
            .withAvailableReplicas(count(this::isAvailable))
            .withReadyReplicas(ready)
            .withCurrentReplicas(isComplete ? updated : countOf(current.name()))
            .withUpdatedReplicas(updated)
            .withCurrentRevision(isComplete ? newest : current.name())
            .withUpdateRevision(newest)
            .withCollisionCount(update.collisions());
    if (!status.equals(set.status().withConditions(List.of()))) {
      set =
          set.withStatus(
              VersionChange.STATEFUL_SET_CONDITIONS_KEPT.isIn(version)
                  ? status.withConditions(set.status().conditions())
                  : status);
    }
    return rules.isRecreate() ? withProgress(set, current.name(), newest, isComplete) : set;
  }

  /// Sets the condition by which the strategy `Recreate` reports its progress.
  private StatefulSet withProgress(
      StatefulSet set, String current, String newest, boolean isComplete) {
    boolean hasOutdated = count(pod -> !PodIdentity.revisionOf(pod).equals(newest)) > 0;
    boolean isRecreating = !set.isBeingDeleted() && (hasOutdated || !current.equals(newest));
    if (isComplete && (isRecreating || Conditions.find(set, PROGRESSING).isPresent())) {
      return Conditions.with(
          set,
          Conditions.of(PROGRESSING, false, "RecreateCompleted", "All pods recreated successfully"),
          now);
    }
    String message =
        hasOutdated ? "Deleting old revision pods" : "Waiting for new-revision pods to be created";
    return isRecreating
        ? Conditions.with(set, Conditions.of(PROGRESSING, true, "RecreateInProgress", message), now)
        : set;
  }

  /// Returns a StatefulSet whose status no longer counts some pods of the current revision.
  static StatefulSet withFewerCurrent(StatefulSet set, int deleted) {
    int remaining = Math.max(0, set.status().currentReplicas() - deleted);
    return set.withStatus(status -> status.withCurrentReplicas(remaining));
  }

  private int count(Predicate<Pod> state) {
    return (int) pods.stream().filter(state).count();
  }

  private int countOf(String revision) {
    return count(pod -> PodIdentity.revisionOf(pod).equals(revision) && !pod.isBeingDeleted());
  }

  static boolean isReady(Pod pod) {
    return pod.status().phase().equals("Running") && Pods.isReady(pod);
  }

  private boolean isAvailable(Pod pod) {
    return isReady(pod) && Pods.isAvailable(pod, rules.minReadySeconds(), now);
  }
}
