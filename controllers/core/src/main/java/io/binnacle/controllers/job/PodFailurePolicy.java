package io.binnacle.controllers.job;

import io.binnacle.views.batch.v1.PodFailurePolicyOnExitCodesRequirement;
import io.binnacle.views.batch.v1.PodFailurePolicyRule;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `spec.podFailurePolicy` of a Job: what the failure of a pod means.
///
/// @param rules the first that matches a pod decides; without one the failure counts
record PodFailurePolicy(List<PodFailurePolicyRule> rules) {

  /// What happens after a failure.
  enum Action {
    /// It counts towards the backoff limit.
    COUNT,
    IGNORE,
    FAIL_INDEX,
    FAIL_JOB
  }

  /// The decision about a failed pod.
  ///
  /// @param message why the Job fails; empty if it does not
  record Decision(Action action, String message) {
    boolean isCounted() {
      return action != Action.IGNORE;
    }
  }

  Decision decide(Pod pod) {
    for (int i = 0; i < rules.size(); i++) {
      PodFailurePolicyRule rule = rules.get(i);
      Optional<String> match =
          rule.onExitCodes().isPresent() ? matchExitCode(rule, pod) : matchCondition(rule, pod);
      if (match.isPresent()) {
        return switch (rule.action()) {
          case "Ignore" -> new Decision(Action.IGNORE, "");
          case "FailIndex" -> new Decision(Action.FAIL_INDEX, "");
          case "FailJob" ->
              new Decision(Action.FAIL_JOB, match.get() + " matching FailJob rule at index " + i);
          default -> new Decision(Action.COUNT, "");
        };
      }
    }
    return new Decision(Action.COUNT, "");
  }

  /// Returns a description of the failure if the exit code of a container matches the rule.
  private static Optional<String> matchExitCode(PodFailurePolicyRule rule, Pod pod) {
    return Stream.of(pod.status().containerStatuses(), pod.status().initContainerStatuses())
        .flatMap(List::stream)
        .filter(container -> matches(rule, container))
        .findFirst()
        .map(
            container ->
                "Container %s for pod %s failed with exit code %d"
                    .formatted(container.name(), pod.key(), exitCode(container)));
  }

  private static boolean matches(PodFailurePolicyRule rule, ContainerStatus container) {
    PodFailurePolicyOnExitCodesRequirement codes = rule.onExitCodes();
    boolean isListed = codes.values().contains(exitCode(container));
    return exitCode(container) != 0
        && codes.containerName().map(container.name()::equals).orElse(true)
        && switch (codes.operator()) {
          case "In" -> isListed;
          case "NotIn" -> !isListed;
          default -> false;
        };
  }

  private static int exitCode(ContainerStatus container) {
    return container.state().terminated().exitCode();
  }

  private static Optional<String> matchCondition(PodFailurePolicyRule rule, Pod pod) {
    return pod.status()
        .conditions()
        .find(
            condition ->
                rule.onPodConditions()
                    .anyMatch(
                        pattern ->
                            pattern.type().equals(condition.type())
                                && pattern.status().equals(condition.status())))
        .map(condition -> "Pod %s has condition %s".formatted(pod.key(), condition.type()));
  }
}
