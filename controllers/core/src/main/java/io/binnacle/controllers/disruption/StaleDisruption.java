package io.binnacle.controllers.disruption;

import io.binnacle.controllers.common.pod.PodStatusPatch;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.NullValue;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.meta.v1.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Resets the condition `DisruptionTarget` of pods that were not deleted within two minutes, so
/// that a later failure of such a pod is not attributed to the disruption.
final class StaleDisruption {
  private static final String CONDITION = "DisruptionTarget";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// Distinguishes the keys of pods from those of budgets in the same queue: no name has a slash.
  private static final String KEY_PREFIX = "pods/";

  private StaleDisruption() {}

  /// Returns the queue key of a pod with the condition; none for other pods.
  static List<ObjectKey> keysOf(Pod pod) {
    return disruptedSince(pod).isPresent() ? List.of(keyOf(pod)) : List.of();
  }

  /// Returns the queue key of a pod.
  static ObjectKey keyOf(Pod pod) {
    return new ObjectKey(pod.namespace(), KEY_PREFIX + pod.name());
  }

  /// Returns the key of the pod that a key of the queue stands for; empty for a budget.
  static Optional<ObjectKey> podOf(ObjectKey key) {
    return key.name().startsWith(KEY_PREFIX)
        ? Optional.of(new ObjectKey(key.namespace(), key.name().substring(KEY_PREFIX.length())))
        : Optional.empty();
  }

  /// Returns since when a pod that has not been deleted has the condition.
  private static Optional<Instant> disruptedSince(Pod pod) {
    if (pod.isBeingDeleted() || Pods.hasEnded(pod)) {
      return Optional.empty();
    }
    return Conditions.find(pod, CONDITION)
        .filter(condition -> condition.status().equals(Conditions.TRUE))
        // A kubelet may take any time to terminate a pod.
        .filter(condition -> !condition.reason().equals("TerminationByKubelet"))
        .flatMap(Condition::lastTransitionTime);
  }

  /// Resets the condition if it is older than the timeout.
  static Result reconcile(Pod pod, Instant now, TypedClient client) throws SpiException {
    Optional<Instant> deadline = disruptedSince(pod).map(since -> since.plus(TIMEOUT));
    if (deadline.isEmpty()) {
      return new Result.Done();
    }
    if (now.isBefore(deadline.get())) {
      return new Result.Again(Duration.between(now, deadline.get()));
    }
    PodCondition condition =
        new PodCondition()
            .withType(CONDITION)
            .withStatus(Conditions.FALSE)
            .withObservedGeneration(pod.metadata().generation())
            .withLastTransitionTime(now)
            .withJson(json -> json.with("reason", NullValue.NULL).with("message", NullValue.NULL));
    PodStatusPatch.send(pod, new PodStatus().withConditions(List.of(condition)), client);
    return new Result.Done();
  }
}
