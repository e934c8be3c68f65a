package io.binnacle.controllers.hollownode;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerRestartRule;
import io.binnacle.views.core.v1.ContainerState;
import io.binnacle.views.core.v1.ContainerStateTerminated;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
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
  static boolean isPossible(Pod pod) {
    return Stream.concat(pod.spec().initContainers().stream(), pod.spec().containers().stream())
        .flatMap(container -> container.restartPolicyRules().stream())
        .anyMatch(RestartAllContainers::hasAction);
  }

  static boolean isCausedBy(Container container, int exitCode) {
    return RestartPolicy.ruleFor(container, exitCode)
        .filter(RestartAllContainers::hasAction)
        .isPresent();
  }

  private static boolean hasAction(ContainerRestartRule rule) {
    return rule.action().equals("RestartAllContainers");
  }

  /// Returns when the containers start again; empty if the pod is not restarting.
  static Optional<Instant> end(Pod pod) {
    return Conditions.find(pod, CONDITION)
        .filter(condition -> condition.status().equals(Conditions.TRUE))
        .flatMap(Condition::lastTransitionTime)
        .map(start -> start.plus(PAUSE));
  }

  /// Whether a container was removed and has not started again.
  static boolean isAwaitedBy(ContainerStatus status) {
    return status.lastState().terminated().reason().equals(REASON)
        && status.state().waiting().isPresent();
  }

  /// Returns the status of a container after its removal; the same if it has never run.
  static ContainerStatus removed(ContainerStatus status) {
    if (status.containerID().isEmpty()) {
      return status;
    }
    var run =
        new ContainerStateTerminated()
            .withReason(REASON)
            .withMessage(MESSAGE)
            .withExitCode(ContainerSimulation.KILLED);
    return status
        .withState(ContainerSimulation.waiting(REASON, MESSAGE))
        .withLastState(new ContainerState().withTerminated(run))
        .withReady(false)
        .withStarted(false);
  }
}
