package io.binnacle.dashboard.health;

import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What decides the health of one version of an object. The health itself also depends on the time.
/// Immutable.
public final class ObjectStatus {
  /// The fields that [#of] reads.
  public static final List<String> FIELDS =
      List.of(
          "metadata.deletionTimestamp",
          "metadata.finalizers",
          "spec.replicas",
          "spec.nodeName",
          "spec.unschedulable",
          "status");

  /// How long a deletion may take after its grace period.
  private static final Duration DELETION_TIME = Duration.ofMinutes(1);

  /// A Pod in a crash loop is ready between its crashes, and must not look healthy then.
  private static final Duration RECENT_CRASH = Duration.ofMinutes(5);

  private static final List<String> NODE_PROBLEMS =
      List.of("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable");

  private final Health health;
  private final Optional<PodHealth.Crash> crash;
  private final Optional<Deletion> deletion;

  /// @param due the end of the grace period
  private record Deletion(Instant due, String obstacle) {}

  private ObjectStatus(
      Health health, Optional<PodHealth.Crash> crash, Optional<Deletion> deletion) {
    this.health = health;
    this.crash = crash;
    this.deletion = deletion;
  }

  /// @param resource such as `deployments.apps`
  public static ObjectStatus of(String resource, ObjectValue object) {
    Category category = Category.of(resource);
    Health health =
        switch (category) {
          case PODS -> PodHealth.of(object);
          case WORKLOADS -> ofWorkload(resource, object);
          case NODES -> ofNode(object);
          case API_SERVICES, DELETIONS, OTHER -> ofConditions(object);
        };
    boolean isRunningPod =
        category == Category.PODS && object.hasTextAt("Running", "status", "phase");
    return new ObjectStatus(
        health,
        isRunningPod ? PodHealth.lastCrash(object) : Optional.empty(),
        object
            .text("metadata", "deletionTimestamp")
            .flatMap(HumanDuration::parseTimestamp)
            .map(due -> new Deletion(due, obstacle(object))));
  }

  public boolean isStuckDeleting(Instant now) {
    return deletion.isPresent() && now.isAfter(deletion.get().due().plus(DELETION_TIME));
  }

  public Health at(Instant now) {
    if (deletion.isPresent()) {
      return isStuckDeleting(now)
          ? Health.error("Terminating", deletion.get().obstacle())
          : Health.ok("Terminating");
    }
    return crash
        .filter(last -> health.level() == Health.Level.OK)
        .filter(last -> now.isBefore(last.time().plus(RECENT_CRASH)))
        .map(
            last -> Health.warning("Restarted", last.description()).withRestarts(health.restarts()))
        .orElse(health);
  }

  private static String obstacle(ObjectValue object) {
    List<String> finalizers = object.texts("metadata", "finalizers");
    if (!finalizers.isEmpty()) {
      return "waiting for finalizers: " + String.join(", ", finalizers);
    }
    return Stream.of("NamespaceFinalizersRemaining", "NamespaceDeletionDiscoveryFailure")
        .flatMap(type -> StatusCondition.find(object, type, "True").stream())
        .map(StatusCondition::message)
        .findFirst()
        .or(() -> object.text("spec", "nodeName").map(node -> "waiting for the kubelet of " + node))
        .orElse("");
  }

  private static Health ofWorkload(String resource, ObjectValue workload) {
    return switch (resource) {
      case "daemonsets.apps" -> WorkloadHealth.ofDaemonSet(workload);
      case "jobs.batch" -> WorkloadHealth.ofJob(workload);
      default -> WorkloadHealth.ofReplicas(workload);
    };
  }

  private static Health ofNode(ObjectValue node) {
    if (StatusCondition.find(node, "Ready", "True").isEmpty()) {
      return Health.error(
          "NotReady", StatusCondition.find(node, "Ready").map(StatusCondition::message).orElse(""));
    }
    return NODE_PROBLEMS.stream()
        .flatMap(type -> StatusCondition.find(node, type, "True").stream())
        .findFirst()
        .map(problem -> Health.warning(problem.type(), problem.message()))
        .orElse(Health.ok(node.flag("spec", "unschedulable") ? "SchedulingDisabled" : "Ready"));
  }

  /// Follows the API conventions, which most custom resources do too.
  private static Health ofConditions(ObjectValue object) {
    for (String type : List.of("Ready", "Available", "Established")) {
      Optional<StatusCondition> found = StatusCondition.find(object, type);
      if (found.isPresent()) {
        StatusCondition condition = found.get();
        return condition.status().equals("True")
            ? Health.ok(type)
            : Health.warning(condition.reasonOr("Not" + type), condition.message());
      }
    }
    return object
        .text("status", "phase")
        .map(
            phase ->
                phase.equals("Failed") || phase.equals("Lost")
                    ? Health.error(phase, object.text("status", "message").orElse(""))
                    : Health.ok(phase))
        .orElse(Health.NO_STATUS);
  }
}
