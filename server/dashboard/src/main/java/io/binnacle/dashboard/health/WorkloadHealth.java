package io.binnacle.dashboard.health;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.stream.Stream;

/// The health of the objects that own Pods.
final class WorkloadHealth {
  private WorkloadHealth() {}

  static Health ofReplicas(ObjectValue workload) {
    return of(
        workload,
        workload.integer("status", "readyReplicas").orElse(0L),
        workload.integer("spec", "replicas").orElse(1L));
  }

  static Health ofDaemonSet(ObjectValue daemonSet) {
    return of(
        daemonSet,
        daemonSet.integer("status", "numberReady").orElse(0L),
        daemonSet.integer("status", "desiredNumberScheduled").orElse(0L));
  }

  private static Health of(ObjectValue workload, long ready, long desired) {
    String count = ready + "/" + desired + " ready";
    Optional<StatusCondition> failure =
        StatusCondition.find(workload, "ReplicaFailure", "True")
            .or(() -> StatusCondition.find(workload, "Progressing", "False"));
    if (failure.isPresent()) {
      return Health.error(count, failure.get().message());
    }
    return ready >= desired ? Health.ok(count) : Health.warning(count, "");
  }

  static Health ofJob(ObjectValue job) {
    return StatusCondition.find(job, "Failed", "True")
        .map(failed -> Health.error(failed.reasonOr("Failed"), failed.message()))
        .orElseGet(
            () ->
                Health.ok(
                    Stream.of("Complete", "Suspended")
                        .filter(type -> StatusCondition.find(job, type, "True").isPresent())
                        .findFirst()
                        .orElse("Running")));
  }
}
