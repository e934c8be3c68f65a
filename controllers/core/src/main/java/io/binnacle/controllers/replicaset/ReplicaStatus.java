package io.binnacle.controllers.replicaset;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.SpiException;
import io.binnacle.views.MapView;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The `status` of a ReplicaSet or ReplicationController.
///
/// @param replicas the pods that it controls and selects
/// @param notYetAvailable those that have been ready for less than `minReadySeconds`
record ReplicaStatus(
    ReplicaSet owner, ReplicaCounts replicas, List<Pod> notYetAvailable, Instant now) {
  private static final String FAILURE = "ReplicaFailure";

  /// Returns the owner with its new numbers of pods; the same as before if nothing has changed.
  ReplicaSet withCounts(boolean reportsTerminating) {
    MapView<String> labels = owner.spec().template().metadata().labels();
    ReplicaCounts fullyLabeled =
        labels.isEmpty() ? replicas : replicas.selectedBy(Selectors.ofLabels(labels));
    return owner.withStatus(
        owner
            .status()
            .withReplicas(replicas.active())
            .withFullyLabeledReplicas(fullyLabeled.active())
            .withReadyReplicas(replicas.ready())
            .withAvailableReplicas(replicas.ready() - notYetAvailable.size())
            .withTerminatingReplicas(
                reportsTerminating ? Optional.of(replicas.terminating()) : Optional.empty()));
  }

  /// As [#withCounts], after the controller has acted on the `spec`.
  ///
  /// @param failure why pods could not be created or deleted
  ReplicaSet update(boolean reportsTerminating, Optional<SpiException> failure) {
    long generation = owner.metadata().generation();
    return withFailure(
        withCounts(reportsTerminating).withStatus(it -> it.withObservedGeneration(generation)),
        failure);
  }

  private ReplicaSet withFailure(ReplicaSet updated, Optional<SpiException> failure) {
    if (failure.isEmpty()) {
      return Conditions.without(updated, FAILURE);
    }
    if (Conditions.find(updated, FAILURE).isPresent()) {
      return updated;
    }
    boolean lacksPods = replicas.active() < owner.spec().replicas().orElse(0);
    String reason = lacksPods ? "FailedCreate" : "FailedDelete";
    String message = (lacksPods ? "" : "unable to delete pods: ") + failure.get().getMessage();
    return Conditions.with(updated, Conditions.of(FAILURE, Conditions.TRUE, reason, message), now);
  }
}
