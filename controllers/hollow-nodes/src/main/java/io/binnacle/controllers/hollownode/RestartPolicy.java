package io.binnacle.controllers.hollownode;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
  static boolean restarts(ObjectValue podSpec, ObjectValue container, int exitCode) {
    Optional<String> containerPolicy = container.text("restartPolicy");
    if (containerPolicy.isPresent() && ruleFor(container, exitCode).isPresent()) {
      return true;
    }
    return switch (containerPolicy.or(() -> podSpec.text("restartPolicy")).orElse("Always")) {
      case "Never" -> false;
      case "OnFailure" -> exitCode != 0;
      default -> true;
    };
  }

  /// Returns the first rule of the container that matches the exit code.
  static Optional<ObjectValue> ruleFor(ObjectValue container, int exitCode) {
    return container.objects("restartPolicyRules").stream()
        .filter(rule -> rule.object("exitCodes").isPresent())
        .filter(
            rule ->
                rule.items("exitCodes", "values").contains(Value.of(exitCode))
                    == rule.hasTextAt("In", "exitCodes", "operator"))
        .findFirst();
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
