package io.binnacle.dashboard.health;

import io.binnacle.dashboard.health.Symptom.Role;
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

  private static final String PULL_BACKOFF = "ImagePullBackOff";
  private static final Set<String> PULL_FAILURES = Set.of("ErrImagePull", PULL_BACKOFF);

  /// What the kubelet puts before the error while it waits for the next pull.
  private static final Pattern PULL_BACKOFF_PREFIX =
      Pattern.compile("^Back-off pulling image \"[^\"]*\"(: ErrImagePull: )?");

  /// The end of the kubelet's message for a crash loop, which only repeats names.
  private static final Pattern POD_IDENTITY = Pattern.compile(" restarting failed container=.*");

  /// The scheduler appends what else it has tried, which is nearly always the same.
  private static final List<String> SCHEDULER_ATTEMPTS =
      List.of(
          " no new claims to deallocate",
          " deallocation and deletion of ResourceClaims",
          " pod group preemption: ",
          " preemption: ");

  private PodHealth() {}

  static Verdict of(ObjectValue pod) {
    List<ObjectValue> containers = containers(pod);
    Verdict verdict = withoutRestarts(pod, containers);
    long restarts =
        containers.stream().mapToLong(each -> each.integer("restartCount").orElse(0L)).sum();
    return new Verdict(
        verdict.health().withRestarts(restarts), verdict.symptom(), verdict.neutralUntil());
  }

  /// Returns the crash that matters for the longest time; none if the Pod has finished.
  static Optional<Crash> lastCrash(ObjectValue pod) {
    if (pod.hasTextAt("Succeeded", "status", "phase")
        || pod.hasTextAt("Failed", "status", "phase")) {
      return Optional.empty();
    }
    return containers(pod).stream()
        .flatMap(container -> Crash.of(pod, container).stream())
        .max(
            Comparator.comparing(Crash::loopsUntil)
                // Of the containers that are down, the health describes the first.
                .thenComparing(crash -> crash.isDown() ? Instant.MAX : crash.recentUntil()));
  }

  static Optional<String> describedContainer(ObjectValue pod) {
    return containers(pod).stream()
        .filter(container -> failure(container).isPresent())
        .findFirst()
        .flatMap(container -> container.text("name"))
        .or(() -> lastCrash(pod).map(Crash::container));
  }

  private static List<ObjectValue> containers(ObjectValue pod) {
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(list -> pod.objects("status", list).stream())
        .toList();
  }

  private static Verdict withoutRestarts(ObjectValue pod, List<ObjectValue> containers) {
    String phase = pod.text("status", "phase").orElse("Pending");
    if (phase.equals("Succeeded")) {
      return Verdict.of(Health.ok("Completed"));
    }
    if (phase.equals("Failed")) {
      return failed(pod, containers);
    }
    return containers.stream()
        .flatMap(
            container -> failure(container).map(health -> failing(pod, container, health)).stream())
        .findFirst()
        .or(() -> unscheduled(pod))
        .orElseGet(() -> readiness(pod, phase, containers));
  }

  private static Optional<Instant> unreadySince(ObjectValue pod) {
    return StatusCondition.find(pod, "Ready")
        .flatMap(StatusCondition::since)
        .or(() -> Timestamps.creation(pod));
  }

  /// An owner replaces a failed Pod, and a Job also decides whether the failure matters.
  private static Verdict failed(ObjectValue pod, List<ObjectValue> containers) {
    String message = pod.text("status", "message").orElse("");
    Health health =
        pod.text("status", "reason")
            .map(reason -> Health.error(reason, message))
            .or(() -> containers.stream().flatMap(each -> failure(each).stream()).findFirst())
            .orElse(Health.error("Failed", message));
    Optional<ObjectValue> controller =
        pod.objects("metadata", "ownerReferences").stream()
            .filter(owner -> owner.flag("controller"))
            .findFirst();
    if (controller.isEmpty()) {
      return Verdict.cause(health, unreadySince(pod));
    }
    boolean isOfJob =
        controller.get().hasTextAt("Job", "kind")
            && controller.get().hasTextAt("batch/v1", "apiVersion");
    Health owned = health.withLevel(isOfJob ? Health.Level.INFO : Health.Level.WARNING);
    return Verdict.of(
        owned, Symptom.of(owned, unreadySince(pod), isOfJob ? Role.ATTEMPT : Role.ASIDE));
  }

  private static Verdict failing(ObjectValue pod, ObjectValue container, Health health) {
    if (Crash.of(pod, container).filter(Crash::isDown).isPresent()) {
      // The crash provides the symptom.
      return Verdict.of(health);
    }
    Health cause =
        PULL_FAILURES.contains(health.reason())
            ? Health.error(PULL_BACKOFF, health.message())
            : health;
    return Verdict.of(health, Symptom.of(cause, unreadySince(pod), Role.CAUSE));
  }

  private static Optional<Verdict> unscheduled(ObjectValue pod) {
    if (pod.text("spec", "nodeName").isPresent()) {
      return Optional.empty();
    }
    return StatusCondition.find(pod, "PodScheduled", "False")
        .map(
            condition ->
                condition.reason().equals("SchedulingGated")
                    ? waiting(pod, Health.warning(condition.reason(), condition.message()))
                    : Verdict.cause(
                        Health.error(
                            condition.reasonOr("Unschedulable"),
                            withoutAttempts(condition.message())),
                        condition.since().or(() -> Timestamps.creation(pod))));
  }

  private static String withoutAttempts(String message) {
    int end =
        SCHEDULER_ATTEMPTS.stream()
            .mapToInt(message::indexOf)
            .filter(position -> position > 0)
            .min()
            .orElse(message.length());
    return message.substring(0, end);
  }

  private static Verdict readiness(ObjectValue pod, String phase, List<ObjectValue> containers) {
    if (StatusCondition.isTrue(pod, "Ready")) {
      return Verdict.of(Health.ok(phase));
    }
    if (pod.text("spec", "nodeName").isEmpty()) {
      return waiting(pod, Health.warning(phase, "waiting for a scheduler"));
    }
    String reason =
        containers.stream()
            .flatMap(container -> container.text("state", "waiting", "reason").stream())
            .findFirst()
            .orElse(phase.equals("Running") ? "NotReady" : phase);
    String message = StatusCondition.find(pod, "Ready").map(StatusCondition::message).orElse("");
    return waiting(pod, Health.warning(reason, message));
  }

  private static Verdict waiting(ObjectValue pod, Health health) {
    Optional<Instant> since = unreadySince(pod);
    return Verdict.starting(pod, health, Symptom.of(health, since, Role.WAIT).quietAfter(since));
  }

  private static Optional<Health> failure(ObjectValue container) {
    String waiting = container.text("state", "waiting", "reason").orElse("");
    if (STARTING.contains(waiting)) {
      String reason = container.text("state", "terminated", "reason").orElse("Error");
      return failedExit(container, "state").map(exit -> Health.error(reason, exit));
    }
    String image = "image " + container.text("image").orElse("");
    Optional<String> details = container.text("state", "waiting", "message");
    if (PULL_FAILURES.contains(waiting)) {
      String error = PULL_BACKOFF_PREFIX.matcher(details.orElse("")).replaceFirst("");
      return Optional.of(
          Health.error(waiting, "cannot pull " + image + (error.isEmpty() ? "" : ": " + error)));
    }
    String message =
        Stream.of(
                failedExit(container, "lastState"),
                details.map(text -> POD_IDENTITY.matcher(text).replaceFirst("")))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; "));
    return Optional.of(Health.error(waiting, message.isEmpty() ? image : message));
  }

  private static Optional<String> failedExit(ObjectValue container, String state) {
    return container
        .object(state, "terminated")
        .filter(run -> run.integer("exitCode").orElse(0L) != 0)
        .map(run -> describeExit(container, run));
  }

  /// @param run a `terminated` state of the container
  static String describeExit(ObjectValue container, ObjectValue run) {
    String reason =
        run.text("reason")
            .filter(text -> !text.equals("Error"))
            .map(text -> " (" + text + ")")
            .orElse("");
    return "container "
        + container.text("name").orElse("")
        + " exited with code "
        + run.integer("exitCode").orElse(0L)
        + reason;
  }
}
