package io.binnacle.controllers.hollownode;

import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerRestartRule;
import io.binnacle.views.core.v1.PodSpec;
import java.time.Duration;
import java.util.Optional;

/// Decides whether and when containers are restarted, as kubelets do.
final class RestartPolicy {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
  private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

  private RestartPolicy() {}

  /// Whether a container is restarted after it has ended.
  ///
  /// @param container the container in the `spec` of the pod; its own policy and rules override the
  ///   policy of the pod
  static boolean restarts(PodSpec podSpec, Container container, int exitCode) {
    Optional<String> containerPolicy = container.restartPolicy();
    if (containerPolicy.isPresent() && ruleFor(container, exitCode).isPresent()) {
      return true;
    }
    return switch (containerPolicy.orElse(podSpec.restartPolicy())) {
      case "Never" -> false;
      case "OnFailure" -> exitCode != 0;
      default -> true;
    };
  }

  /// Returns the first rule of the container that matches the exit code.
  static Optional<ContainerRestartRule> ruleFor(Container container, int exitCode) {
    return container
        .restartPolicyRules()
        .find(
            rule ->
                rule.exitCodes().isPresent()
                    && rule.exitCodes().values().contains(exitCode)
                        == rule.exitCodes().operator().equals("In"));
  }

  /// Returns how long after its end a container is restarted: immediately for the first time, then
  /// after a delay that doubles each time, unless the last run was long.
  static Duration delay(int restarts, Duration lastRun) {
    if (restarts == 0 || lastRun.compareTo(LONGEST_DELAY.multipliedBy(2)) >= 0) {
      return Duration.ZERO;
    }
    Duration delay = FIRST_DELAY.multipliedBy(1L << Math.min(restarts - 1, 10));
    return delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY;
  }
}
