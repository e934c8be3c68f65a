package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.PodPhase.SimulatedContainer;
import io.binnacle.controllers.hollownode.PodRules.Role;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.Conditions.Condition;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The `conditions` of a pod that kubelets write.
///
/// @param pod the pod with its previous status
/// @param init the init containers, sidecars among them
/// @param main the regular containers
record PodConditions(
    ObjectValue pod, String phase, List<SimulatedContainer> init, List<SimulatedContainer> main) {
  private static final Set<String> KUBELET_CONDITIONS =
      Set.of(
          "PodReadyToStartContainers",
          "Initialized",
          "Ready",
          "ContainersReady",
          "PodScheduled",
          RestartAllContainers.CONDITION);

  /// Returns all conditions: first those that others have written, then the kubelet's.
  ///
  /// @param restartEnd when the containers may start again; empty unless the pod is restarting
  ListValue update(boolean hasNetwork, Optional<Instant> restartEnd, Instant now) {
    List<Value> conditions = new ArrayList<>();
    for (ObjectValue condition : pod.objects("status", "conditions")) {
      if (condition.text("type").filter(KUBELET_CONDITIONS::contains).isEmpty()) {
        conditions.add(condition);
      }
    }
    boolean hasEnded = phase.equals(PodPhase.SUCCEEDED) || phase.equals(PodPhase.FAILED);
    Condition containersReady = containersReady();
    for (Condition condition :
        List.of(
            condition("PodReadyToStartContainers", hasNetwork && !hasEnded, "", ""),
            initialized(),
            ready(containersReady),
            containersReady,
            condition("PodScheduled", /* isTrue= */ true, "", ""))) {
      conditions.add(toValue(condition, now));
    }
    if (RestartAllContainers.isPossible(pod)) {
      conditions.add(restarting(restartEnd, hasEnded ? containersReady.reason() : "", now));
    }
    return new ListValue(conditions);
  }

  /// Each restart renews the time, even if the last one has only just ended.
  ///
  /// @param endReason why the pod has ended; empty if it has not
  private ObjectValue restarting(Optional<Instant> restartEnd, String endReason, Instant now) {
    if (restartEnd.isEmpty()) {
      return toValue(new Condition(RestartAllContainers.CONDITION, "False", endReason, ""), now);
    }
    Condition started =
        new Condition(
            RestartAllContainers.CONDITION,
            "True",
            "RestartAllContainersStarted",
            "container exited with restart policy rule");
    Instant start = restartEnd.get().minus(RestartAllContainers.PAUSE);
    return toValue(started, now).with("lastTransitionTime", Value.of(Timestamps.seconds(start)));
  }

  private static Condition condition(String type, boolean isTrue, String reason, String message) {
    return new Condition(type, isTrue ? "True" : "False", reason, message);
  }

  /// Returns a condition as it is stored, with the time at which its status changed.
  private ObjectValue toValue(Condition condition, Instant now) {
    ObjectValue existing =
        Conditions.find(pod, condition.type())
            .filter(before -> before.hasTextAt(condition.status(), "status"))
            .orElseGet(
                () ->
                    ObjectValue.builder()
                        .put("type", condition.type())
                        .put("status", condition.status())
                        .put("lastTransitionTime", Timestamps.seconds(now))
                        .build());
    ObjectValue updated = existing;
    if (ObjectMeta.generation(pod) > 0) {
      updated = updated.with("observedGeneration", Value.of(ObjectMeta.generation(pod)));
    }
    updated = withText(updated, "reason", condition.reason());
    return withText(updated, "message", condition.message());
  }

  private static ObjectValue withText(ObjectValue value, String field, String text) {
    return text.isEmpty() ? value.without(field) : value.with(field, Value.of(text));
  }

  private Condition initialized() {
    if (phase.equals(PodPhase.SUCCEEDED)) {
      return condition("Initialized", /* isTrue= */ true, "PodCompleted", "");
    }
    boolean hasStarted = main.stream().anyMatch(container -> container.status().has("containerID"));
    List<SimulatedContainer> incomplete =
        init.stream()
            .filter(container -> !container.simulation().allowsNextToStart(container.status()))
            .toList();
    return hasStarted || incomplete.isEmpty()
        ? condition("Initialized", /* isTrue= */ true, "", "")
        : condition(
            "Initialized",
            /* isTrue= */ false,
            "ContainersNotInitialized",
            "containers with incomplete status: " + names(incomplete));
  }

  private Condition containersReady() {
    if (phase.equals(PodPhase.SUCCEEDED)) {
      return condition("ContainersReady", /* isTrue= */ false, "PodCompleted", "");
    }
    if (phase.equals(PodPhase.FAILED)) {
      return condition("ContainersReady", /* isTrue= */ false, "PodFailed", "");
    }
    List<SimulatedContainer> unready = new ArrayList<>();
    init.stream()
        .filter(
            container ->
                container.simulation().role() == Role.SIDECAR && !container.status().flag("ready"))
        .forEach(unready::add);
    main.stream().filter(container -> !container.status().flag("ready")).forEach(unready::add);
    return unready.isEmpty()
        ? condition("ContainersReady", /* isTrue= */ true, "", "")
        : condition(
            "ContainersReady",
            /* isTrue= */ false,
            "ContainersNotReady",
            "containers with unready status: " + names(unready));
  }

  /// Formats names as Go prints a list.
  private static String names(List<SimulatedContainer> containers) {
    return containers.stream()
        .map(container -> container.status().text("name").orElse(""))
        .collect(Collectors.joining(" ", "[", "]"));
  }

  private Condition ready(Condition containersReady) {
    if (!containersReady.status().equals("True")) {
      return new Condition("Ready", "False", containersReady.reason(), containersReady.message());
    }
    List<String> missing = new ArrayList<>();
    for (ObjectValue gate : pod.objects("spec", "readinessGates")) {
      String type = gate.text("conditionType").orElse("");
      Optional<String> status =
          Conditions.find(pod, type).flatMap(condition -> condition.text("status"));
      if (status.isEmpty()) {
        missing.add(
            "corresponding condition of pod readiness gate \"" + type + "\" does not exist.");
      } else if (!status.get().equals("True")) {
        missing.add(
            "the status of pod readiness gate \""
                + type
                + "\" is not \"True\", but "
                + status.get());
      }
    }
    return missing.isEmpty()
        ? condition("Ready", /* isTrue= */ true, "", "")
        : condition(
            "Ready", /* isTrue= */ false, "ReadinessGatesNotReady", String.join(", ", missing));
  }
}
