package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// Writes the results of scheduling to the status of pods.
record PodStatusWriter(Clock clock) {
  private static final int NOT_FOUND = 404;

  /// The pod has changed, or another pod has the name by now.
  private static final int CONFLICT = 409;

  private static final int MAX_ATTEMPTS = 5;

  private static final String SCHEDULED = "PodScheduled";
  private static final String NOMINATED_NODE = "nominatedNodeName";

  /// Sets the condition `PodScheduled` to `False`. Does nothing if the status is the same already,
  /// or if the pod has a node by now: another worker may have retried and bound it.
  ///
  /// @param reason `Unschedulable` or `SchedulerError`
  /// @param nominatedNode the nominated node; empty for none
  void markUnscheduled(
      PodInfo pod, String reason, String message, String nominatedNode, ControllerClient client)
      throws SpiException {
    var condition = new Conditions.Condition(SCHEDULED, "False", reason, message);
    Optional<PodInfo> pending = Optional.of(pod);
    for (int attempt = 0; attempt < MAX_ATTEMPTS && pending.isPresent(); attempt++) {
      if (markIfUnchanged(pending.get(), condition, nominatedNode, client)) {
        return;
      }
      pending =
          client
              .fetch(Pods.RESOURCE, pod.key(), "")
              .filter(now -> ObjectMeta.uid(now).equals(pod.uid()) && Pods.node(now).isEmpty())
              .map(PodInfo::of);
    }
  }

  private boolean markIfUnchanged(
      PodInfo pod, Conditions.Condition condition, String nominatedNode, ControllerClient client)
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
  void nominate(PodInfo pod, String node, ControllerClient client) throws ApiFailure {
    if (!pod.nominatedNode().equals(node)) {
      patch(pod, ObjectValue.of(NOMINATED_NODE, nodeValue(node)), client);
    }
  }

  private static Value nodeValue(String node) {
    return node.isEmpty() ? NullValue.NULL : Value.of(node);
  }

  /// Writes that a pod is evicted for one with a higher priority.
  void markPreempted(PodInfo victim, String schedulerName, ControllerClient client)
      throws ApiFailure {
    patch(
        victim,
        change(
            victim,
            new Conditions.Condition(
                "DisruptionTarget",
                "True",
                "PreemptionByScheduler",
                schedulerName + ": preempting to accommodate a higher priority pod")),
        client);
  }

  /// Returns the change of a status that sets a condition; empty if the pod has it already.
  private ObjectValue change(PodInfo pod, Conditions.Condition condition) {
    Optional<ObjectValue> before = Conditions.find(pod.object(), condition.type());
    String transition =
        before
            .filter(previous -> previous.hasTextAt(condition.status(), "status"))
            .flatMap(previous -> previous.text("lastTransitionTime"))
            .orElseGet(() -> Timestamps.seconds(clock.instant()));
    ObjectValue after =
        ObjectValue.builder()
            .put("type", condition.type())
            .put("observedGeneration", ObjectMeta.generation(pod.object()))
            .put("status", condition.status())
            .put("lastTransitionTime", transition)
            .put("reason", condition.reason())
            .put("message", condition.message())
            .build();
    boolean isSame =
        before.isPresent()
            && after.names().stream()
                .allMatch(name -> after.get(name).equals(before.get().get(name)));
    return isSame
        ? ObjectValue.empty()
        : ObjectValue.of("conditions", new ListValue(List.of(after)));
  }

  private static void patch(PodInfo pod, ObjectValue status, ControllerClient client)
      throws ApiFailure {
    var _ = tryPatch(pod, "uid", status, client);
  }

  /// @param precondition the key in `metadata` whose value must be unchanged
  /// @return false if it has changed, or if the pod is gone
  private static boolean tryPatch(
      PodInfo pod, String precondition, ObjectValue status, ControllerClient client)
      throws ApiFailure {
    if (status.isEmpty()) {
      return true;
    }
    Value expected = pod.object().at("metadata", precondition).orElseThrow();
    ObjectValue change =
        ObjectValue.of("metadata", ObjectValue.of(precondition, expected)).with("status", status);
    try {
      var _ = client.patch(Pods.RESOURCE, pod.key(), "status", Patch.strategicMerge(change));
      return true;
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND || e.status().code() == CONFLICT) {
        return false;
      }
      throw e;
    }
  }
}
