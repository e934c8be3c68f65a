package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.pod.Pods;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.SpiException;
import io.binnacle.views.MapView;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.ReplicaSetStatus;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The `status` of a ReplicaSet or ReplicationController.
///
/// @param active its pods that run or will run
record ReplicaStatus(ReplicaSet owner, List<Pod> active, Instant now) {
  private static final String FAILURE = "ReplicaFailure";

  /// Returns the owner with its new status; the same as before if nothing has changed.
  ///
  /// @param terminating how many of its pods are being deleted; empty if it does not report them
  /// @param failure why pods could not be created or deleted
  ReplicaSet update(Optional<Integer> terminating, Optional<SpiException> failure) {
    MapView<String> labels = owner.spec().template().metadata().labels();
    LabelSelector hasLabels = Selectors.ofLabels(labels);
    ReplicaSetStatus status =
        owner
            .status()
            .withReplicas(active.size())
            .withFullyLabeledReplicas(
                count(pod -> labels.isEmpty() || hasLabels.selects(pod.json())))
            .withReadyReplicas(count(Pods::isReady))
            .withAvailableReplicas(count(this::isAvailable))
            .withTerminatingReplicas(terminating)
            .withObservedGeneration(owner.metadata().generation());
    return withFailure(owner.withStatus(status), failure);
  }

  private int count(Predicate<Pod> state) {
    return (int) active.stream().filter(state).count();
  }

  private ReplicaSet withFailure(ReplicaSet updated, Optional<SpiException> failure) {
    if (failure.isEmpty()) {
      return Conditions.without(updated, FAILURE);
    }
    if (Conditions.find(updated, FAILURE).isPresent()) {
      return updated;
    }
    boolean lacksPods = active.size() < owner.spec().replicas().orElse(0);
    String reason = lacksPods ? "FailedCreate" : "FailedDelete";
    String message = (lacksPods ? "" : "unable to delete pods: ") + failure.get().getMessage();
    return Conditions.with(updated, Conditions.of(FAILURE, Conditions.TRUE, reason, message), now);
  }

  private boolean isAvailable(Pod pod) {
    return Pods.isAvailable(pod, owner.spec().minReadySeconds(), now);
  }

  /// Returns when the next ready pod becomes available; empty if all are.
  Optional<Instant> nextAvailability() {
    return active.stream()
        .filter(pod -> !isAvailable(pod))
        .flatMap(pod -> Pods.readySince(pod).stream())
        .map(since -> since.plusSeconds(owner.spec().minReadySeconds()))
        .min(Instant::compareTo);
  }
}
