package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.hollownode.PodPhase.SimulatedContainer;
import io.binnacle.controllers.hollownode.PodRules.Role;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.core.v1.PodReadinessGate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The `conditions` of a pod that kubelets write.
///
/// @param pod the pod with its previous status
/// @param init the init containers, sidecars among them
/// @param main the regular containers
record PodConditions(
    Pod pod,
    String phase,
    List<SimulatedContainer> init,
    List<SimulatedContainer> main,
    Instant now) {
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
  List<PodCondition> update(boolean hasNetwork, Optional<Instant> restartEnd) {
    List<PodCondition> conditions = new ArrayList<>(pod.status().conditions());
    conditions.removeIf(condition -> KUBELET_CONDITIONS.contains(condition.type()));
    boolean hasEnded = phase.equals(PodPhase.SUCCEEDED) || phase.equals(PodPhase.FAILED);
    PodCondition containersReady = containersReady();
    conditions.add(condition("PodReadyToStartContainers", hasNetwork && !hasEnded, "", ""));
    conditions.add(initialized());
    conditions.add(ready(containersReady));
    conditions.add(containersReady);
    conditions.add(condition("PodScheduled", /* isTrue= */ true, "", ""));
    if (RestartAllContainers.isPossible(pod)) {
      conditions.add(restarting(restartEnd, hasEnded ? containersReady.reason() : ""));
    }
    return conditions;
  }

  /// Each restart renews the time, even if the last one has only just ended.
  ///
  /// @param endReason why the pod has ended; empty if it has not
  private PodCondition restarting(Optional<Instant> restartEnd, String endReason) {
    if (restartEnd.isEmpty()) {
      return condition(RestartAllContainers.CONDITION, /* isTrue= */ false, endReason, "");
    }
    return condition(
            RestartAllContainers.CONDITION,
            /* isTrue= */ true,
            "RestartAllContainersStarted",
            "container exited with restart policy rule")
        .withLastTransitionTime(restartEnd.get().minus(RestartAllContainers.PAUSE));
  }

  /// Returns a condition as it is stored, with the time at which its status changed.
  private PodCondition condition(String type, boolean isTrue, String reason, String message) {
    String status = isTrue ? Conditions.TRUE : Conditions.FALSE;
    PodCondition condition =
        pod.status()
            .conditions()
            .find(before -> before.type().equals(type))
            .filter(before -> before.status().equals(status))
            .orElseGet(
                () ->
                    new PodCondition()
                        .withType(type)
                        .withStatus(status)
                        .withLastTransitionTime(now));
    long generation = pod.metadata().generation();
    return (generation > 0 ? condition.withObservedGeneration(generation) : condition)
        .withReason(reason)
        .withMessage(message);
  }

  private PodCondition initialized() {
    if (phase.equals(PodPhase.SUCCEEDED)) {
      return condition("Initialized", /* isTrue= */ true, "PodCompleted", "");
    }
    boolean hasStarted =
        main.stream().anyMatch(container -> !container.status().containerID().isEmpty());
    List<SimulatedContainer> incomplete =
        init.stream().filter(container -> !container.allowsNextToStart()).toList();
    return hasStarted || incomplete.isEmpty()
        ? condition("Initialized", /* isTrue= */ true, "", "")
        : condition(
            "Initialized",
            /* isTrue= */ false,
            "ContainersNotInitialized",
            "containers with incomplete status: " + names(incomplete));
  }

  private PodCondition containersReady() {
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
                container.simulation().role() == Role.SIDECAR && !container.status().ready())
        .forEach(unready::add);
    main.stream().filter(container -> !container.status().ready()).forEach(unready::add);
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
        .map(container -> container.status().name())
        .collect(Collectors.joining(" ", "[", "]"));
  }

  private PodCondition ready(PodCondition containersReady) {
    if (!containersReady.status().equals("True")) {
      return condition(
          "Ready", /* isTrue= */ false, containersReady.reason(), containersReady.message());
    }
    List<String> missing = new ArrayList<>();
    Map<String, PodCondition> byType =
        HashTables.firstBy(pod.status().conditions(), PodCondition::type);
    for (PodReadinessGate gate : pod.spec().readinessGates()) {
      String type = gate.conditionType();
      Optional<String> status = Optional.ofNullable(byType.get(type)).map(PodCondition::status);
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
