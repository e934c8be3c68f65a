package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `spec.podFailurePolicy` of a Job: what the failure of a pod means.
///
/// @param rules the first that matches a pod decides; without one the failure counts
record PodFailurePolicy(List<ObjectValue> rules) {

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

  Decision decide(ObjectValue pod) {
    for (int i = 0; i < rules.size(); i++) {
      ObjectValue rule = rules.get(i);
      Optional<String> match =
          rule.object("onExitCodes")
              .map(exitCodes -> matchExitCode(exitCodes, pod))
              .orElseGet(() -> matchCondition(rule, pod));
      if (match.isPresent()) {
        return switch (rule.text("action").orElse("")) {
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
  private static Optional<String> matchExitCode(ObjectValue rule, ObjectValue pod) {
    return Stream.of("containerStatuses", "initContainerStatuses")
        .flatMap(field -> pod.objects("status", field).stream())
        .filter(container -> matches(rule, container))
        .findFirst()
        .map(
            container ->
                "Container %s for pod %s failed with exit code %d"
                    .formatted(
                        container.text("name").orElse(""),
                        ObjectMeta.key(pod),
                        exitCode(container)));
  }

  private static boolean matches(ObjectValue rule, ObjectValue container) {
    long exitCode = exitCode(container);
    boolean isListed = rule.items("values").contains(Value.of(exitCode));
    return exitCode != 0
        && (!rule.has("containerName") || rule.text("containerName").equals(container.text("name")))
        && switch (rule.text("operator").orElse("")) {
          case "In" -> isListed;
          case "NotIn" -> !isListed;
          default -> false;
        };
  }

  private static int exitCode(ObjectValue container) {
    return FieldValues.number(container, "state", "terminated", "exitCode");
  }

  private static Optional<String> matchCondition(ObjectValue rule, ObjectValue pod) {
    List<ObjectValue> patterns = rule.objects("onPodConditions");
    return pod.objects("status", "conditions").stream()
        .filter(
            condition ->
                patterns.stream()
                    .anyMatch(
                        pattern ->
                            pattern.text("type").equals(condition.text("type"))
                                && pattern.text("status").equals(condition.text("status"))))
        .findFirst()
        .map(
            condition ->
                "Pod %s has condition %s"
                    .formatted(ObjectMeta.key(pod), condition.text("type").orElse("")));
  }
}
