package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// The action `RestartAllContainers` of a restart rule: all containers of a pod are removed, and
/// start again in their order.
final class RestartAllContainers {
  static final String CONDITION = "AllContainersRestarting";
  static final String REASON = "RestartingAllContainers";

  /// How long the containers are gone. There is no backoff, so this limits the rate of restarts.
  static final Duration PAUSE = Duration.ofSeconds(1);

  private static final String MESSAGE =
      "The container is removed because RestartAllContainers in place";

  private RestartAllContainers() {}

  /// Whether any container of the pod has a rule with the action.
  static boolean isPossible(ObjectValue pod) {
    return Stream.of("initContainers", "containers")
        .flatMap(field -> pod.objects("spec", field).stream())
        .flatMap(container -> container.objects("restartPolicyRules").stream())
        .anyMatch(RestartAllContainers::hasAction);
  }

  static boolean isCausedBy(ObjectValue container, int exitCode) {
    return RestartPolicy.ruleFor(container, exitCode)
        .filter(RestartAllContainers::hasAction)
        .isPresent();
  }

  private static boolean hasAction(ObjectValue rule) {
    return rule.hasTextAt("RestartAllContainers", "action");
  }

  /// Returns when the containers start again; empty if the pod is not restarting.
  static Optional<Instant> end(ObjectValue pod) {
    return Conditions.find(pod, CONDITION)
        .filter(condition -> condition.hasTextAt("True", "status"))
        .flatMap(condition -> Timestamps.parse(condition.text("lastTransitionTime")))
        .map(start -> start.plus(PAUSE));
  }

  /// Whether a container was removed and has not started again.
  static boolean isAwaitedBy(ObjectValue status) {
    return status.hasTextAt(REASON, "lastState", "terminated", "reason")
        && status.object("state", "waiting").isPresent();
  }

  /// Returns the status of a container after its removal; the same if it has never run.
  static ObjectValue removed(ObjectValue status) {
    if (!status.has("containerID")) {
      return status;
    }
    ObjectValue why = ObjectValue.builder().put("reason", REASON).put("message", MESSAGE).build();
    return status
        .with("state", ObjectValue.of("waiting", why))
        .with(
            "lastState",
            ObjectValue.of(
                "terminated", why.with("exitCode", Value.of(ContainerSimulation.KILLED))))
        .with("ready", Value.of(false))
        .with("started", Value.of(false));
  }
}
