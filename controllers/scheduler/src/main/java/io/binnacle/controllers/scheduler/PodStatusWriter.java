package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Writes the results of scheduling to the status of pods.
final class PodStatusWriter {

  private static final int MAX_ATTEMPTS = 5;

  private static final String SCHEDULED = "PodScheduled";
  private static final String NOMINATED_NODE = "nominatedNodeName";

  private final Clock clock;

  PodStatusWriter(Clock clock) {
    this.clock = clock;
  }

  /// Sets the condition `PodScheduled` to `False`. Does nothing if the status is the same already,
  /// or if the pod has a node by now: another worker may have retried and bound it. For the same
  /// reason, a node that was nominated after `pod` was read is not cleared, and the condition of a
  /// later attempt is not replaced. Ordering the writes instead would make a pod's next attempt
  /// wait for this one's status.
  ///
  /// @param reason `Unschedulable` or `SchedulerError`
  /// @param nominatedNode the nominated node; empty for none
  /// @param isRetried whether a later attempt for the pod has started
  void markUnscheduled(
      PodInfo pod,
      String reason,
      String message,
      String nominatedNode,
      BooleanSupplier isRetried,
      TypedClient client)
      throws SpiException {
    var condition = Conditions.of(SCHEDULED, false, reason, message);
    Optional<PodInfo> pending = Optional.of(pod);
    for (int attempt = 0; attempt < MAX_ATTEMPTS && pending.isPresent(); attempt++) {
      String stored = pending.get().nominatedNode();
      boolean keepsStored = nominatedNode.isEmpty() && !stored.equals(pod.nominatedNode());
      if (markIfUnchanged(pending.get(), condition, keepsStored ? stored : nominatedNode, client)) {
        return;
      }
      pending =
          client
              .fetch(Pod.TYPE, pod.key())
              .filter(now -> now.uid().equals(pod.uid()) && now.spec().nodeName().isEmpty())
              .filter(now -> haveSameCondition(pod.object(), now) || !isRetried.getAsBoolean())
              .map(PodInfo::of);
    }
  }

  private static boolean haveSameCondition(Pod before, Pod after) {
    return Conditions.find(before, SCHEDULED).equals(Conditions.find(after, SCHEDULED));
  }

  private boolean markIfUnchanged(
      PodInfo pod, Condition condition, String nominatedNode, TypedClient client)
      throws ApiFailure {
    ObjectValue change = change(pod, condition);
    if (!pod.nominatedNode().equals(nominatedNode)) {
      change = change.with(NOMINATED_NODE, nodeValue(nominatedNode));
    }
    return tryPatch(pod, "resourceVersion", change, client);
  }

  /// Writes the nominated node of a pod.
  ///
  /// @param node empty for none
  void nominate(PodInfo pod, String node, TypedClient client) throws ApiFailure {
    if (!pod.nominatedNode().equals(node)) {
      patch(pod, ObjectValue.of(NOMINATED_NODE, nodeValue(node)), client);
    }
  }

  private static Value nodeValue(String node) {
    return node.isEmpty() ? NullValue.NULL : Value.of(node);
  }

  /// Writes that a pod is evicted for one with a higher priority.
  void markPreempted(PodInfo victim, Evictions.Preemptor preemptor, TypedClient client)
      throws ApiFailure {
    patch(
        victim,
        change(
            victim,
            Conditions.of(
                "DisruptionTarget",
                true,
                "PreemptionByScheduler",
                preemptor.schedulerName()
                    + ": preempting to accommodate a higher priority "
                    + preemptor.type())),
        client);
  }

  /// Returns the change of a status that sets a condition; empty if the pod has it already.
  private ObjectValue change(PodInfo pod, Condition condition) {
    long generation = pod.object().metadata().generation();
    Optional<Condition> before = Conditions.find(pod.object(), condition.type());
    Optional<Instant> since =
        before
            .filter(old -> old.status().equals(condition.status()))
            .flatMap(Condition::lastTransitionTime);
    if (since.isPresent()
        && before.orElseThrow().observedGeneration() == generation
        && Conditions.has(pod.object(), condition)) {
      return ObjectValue.empty();
    }
    Condition after =
        condition
            .withObservedGeneration(generation)
            .withLastTransitionTime(since.orElseGet(clock::instant));
    return ObjectValue.of("conditions", ListValue.of(after.json()));
  }

  private static void patch(PodInfo pod, ObjectValue status, TypedClient client) throws ApiFailure {
    tryPatch(pod, "uid", status, client);
  }

  /// @param precondition the key in `metadata` whose value must be unchanged
  /// @return false if it has changed, or if the pod is gone
  private static boolean tryPatch(
      PodInfo pod, String precondition, ObjectValue status, TypedClient client) throws ApiFailure {
    if (status.isEmpty()) {
      return true;
    }
    Value expected = pod.object().json().at("metadata", precondition).orElseThrow();
    ObjectValue change =
        ObjectValue.of("metadata", ObjectValue.of(precondition, expected)).with("status", status);
    return attempt(
        () -> client.patch(pod.object(), "status", Patch.strategicMerge(change)),
        NOT_FOUND,
        CONFLICT);
  }

  void markResizeEvaluated(PodInfo pod, TypedClient client) throws ApiFailure {
    patch(
        pod,
        change(pod, Conditions.of(DeferredResizes.EVALUATED, true, DeferredResizes.REASON, "")),
        client);
  }
}
