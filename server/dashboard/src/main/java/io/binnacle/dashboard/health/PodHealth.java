package io.binnacle.dashboard.health;

import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The health of Pods.
final class PodHealth {
  /// Why containers wait during a normal startup.
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

  /// The end of the kubelet's message for a crash loop, which only repeats names.
  private static final Pattern POD_IDENTITY = Pattern.compile(" restarting failed container=.*");

  private PodHealth() {}

  static Health of(ObjectValue pod) {
    List<ObjectValue> containers = containers(pod);
    return withoutRestarts(pod, containers)
        .withRestarts(
            containers.stream().mapToLong(each -> each.integer("restartCount").orElse(0L)).sum());
  }

  /// The last time that a container failed and was restarted.
  ///
  /// @param description the container and its exit code
  record Crash(Instant time, String description) {}

  static Optional<Crash> lastCrash(ObjectValue pod) {
    return containers(pod).stream()
        .flatMap(container -> crash(container).stream())
        .max(Comparator.comparing(Crash::time));
  }

  private static Optional<Crash> crash(ObjectValue container) {
    return container
        .text("lastState", "terminated", "finishedAt")
        .flatMap(HumanDuration::parseTimestamp)
        .flatMap(time -> failedExit(container, "lastState").map(exit -> new Crash(time, exit)));
  }

  private static List<ObjectValue> containers(ObjectValue pod) {
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(list -> pod.objects("status", list).stream())
        .toList();
  }

  private static Health withoutRestarts(ObjectValue pod, List<ObjectValue> containers) {
    String phase = pod.text("status", "phase").orElse("Pending");
    Optional<Health> failure =
        containers.stream().flatMap(container -> failure(container).stream()).findFirst();
    if (phase.equals("Succeeded")) {
      return Health.ok("Completed");
    }
    if (phase.equals("Failed")) {
      String message = pod.text("status", "message").orElse("");
      return pod.text("status", "reason")
          .map(reason -> Health.error(reason, message))
          .or(() -> failure)
          .orElse(Health.error(phase, message));
    }
    return failure.or(() -> unscheduled(pod)).orElseGet(() -> readiness(pod, phase, containers));
  }

  private static Optional<Health> unscheduled(ObjectValue pod) {
    return StatusCondition.find(pod, "PodScheduled", "False")
        .map(
            condition ->
                condition.reason().equals("SchedulingGated")
                    ? Health.warning(condition.reason(), condition.message())
                    : Health.error(condition.reasonOr("Unschedulable"), condition.message()));
  }

  private static Health readiness(ObjectValue pod, String phase, List<ObjectValue> containers) {
    if (StatusCondition.find(pod, "Ready", "True").isPresent()) {
      return Health.ok(phase);
    }
    if (pod.text("spec", "nodeName").isEmpty()) {
      return Health.warning(phase, "waiting for a scheduler");
    }
    String reason =
        containers.stream()
            .flatMap(container -> container.text("state", "waiting", "reason").stream())
            .findFirst()
            .orElse(phase.equals("Running") ? "NotReady" : phase);
    return Health.warning(
        reason, StatusCondition.find(pod, "Ready").map(StatusCondition::message).orElse(""));
  }

  private static Optional<Health> failure(ObjectValue container) {
    String waiting = container.text("state", "waiting", "reason").orElse("");
    if (STARTING.contains(waiting)) {
      String reason = container.text("state", "terminated", "reason").orElse("Error");
      return failedExit(container, "state").map(exit -> Health.error(reason, exit));
    }
    String message =
        Stream.of(
                failedExit(container, "lastState"),
                container
                    .text("state", "waiting", "message")
                    .map(text -> POD_IDENTITY.matcher(text).replaceFirst("")))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; "));
    String image = "image " + container.text("image").orElse("");
    return Optional.of(Health.error(waiting, message.isEmpty() ? image : message));
  }

  private static Optional<String> failedExit(ObjectValue container, String state) {
    String name = container.text("name").orElse("");
    String reason =
        container
            .text(state, "terminated", "reason")
            .filter(text -> !text.equals("Error"))
            .map(text -> " (" + text + ")")
            .orElse("");
    return container
        .integer(state, "terminated", "exitCode")
        .filter(code -> code != 0)
        .map(code -> "container " + name + " exited with code " + code + reason);
  }
}
