package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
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

  /// Another pod has the name by now.
  private static final int CONFLICT = 409;

  private static final String SCHEDULED = "PodScheduled";
  private static final String NOMINATED_NODE = "nominatedNodeName";

  /// Sets the condition `PodScheduled` to `False`. Does nothing if the status is the same already.
  ///
  /// @param reason `Unschedulable` or `SchedulerError`
  /// @param nominatedNode the nominated node; empty for none
  void markUnscheduled(
      PodInfo pod, String reason, String message, String nominatedNode, ControllerClient client)
      throws ApiFailure {
    ObjectValue change = change(pod, new Conditions.Condition(SCHEDULED, "False", reason, message));
    if (!pod.nominatedNode().equals(nominatedNode)) {
      change = change.with(NOMINATED_NODE, nodeValue(nominatedNode));
    }
    patch(pod, change, client);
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
    if (status.isEmpty()) {
      return;
    }
    ObjectValue change =
        ObjectValue.of("metadata", ObjectValue.of("uid", Value.of(pod.uid())))
            .with("status", status);
    try {
      var _ = client.patch(Pods.RESOURCE, pod.key(), "status", Patch.strategicMerge(change));
    } catch (ApiFailure e) {
      boolean isGone = e.status().code() == NOT_FOUND || e.status().code() == CONFLICT;
      if (!isGone) {
        throw e;
      }
    }
  }
}
