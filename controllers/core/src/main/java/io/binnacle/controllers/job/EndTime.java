package io.binnacle.controllers.job;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Determines when a pod ended.
final class EndTime {
  private EndTime() {}

  /// Returns when the last container ended. If that is not known, when the pod ceased to be ready,
  /// else when its deletion began, else when it was created.
  static Instant of(Pod pod) {
    return ofContainers(pod)
        .or(() -> ofReadiness(pod))
        .or(() -> ofDeletion(pod))
        .or(() -> pod.metadata().creationTimestamp())
        .orElse(Instant.EPOCH);
  }

  /// Sidecars count too, since they end after the other containers.
  private static Optional<Instant> ofContainers(Pod pod) {
    Set<String> sidecars =
        pod.spec().initContainers().stream()
            .filter(Pods::isSidecar)
            .map(Container::name)
            .collect(HashTables.toSet());
    List<Optional<Instant>> times =
        Stream.concat(
                pod.status().containerStatuses().stream(),
                pod.status().initContainerStatuses().stream()
                    .filter(container -> sidecars.contains(container.name())))
            .map(container -> container.state().terminated().finishedAt())
            .toList();
    return times.stream().allMatch(Optional::isPresent)
        ? times.stream().flatMap(Optional::stream).max(Instant::compareTo)
        : Optional.empty();
  }

  private static Optional<Instant> ofReadiness(Pod pod) {
    return Conditions.find(pod, "Ready")
        .filter(ready -> ready.status().equals(Conditions.FALSE))
        .flatMap(Condition::lastTransitionTime);
  }

  /// `deletionTimestamp` is when the grace period ends.
  private static Optional<Instant> ofDeletion(Pod pod) {
    int gracePeriod = pod.metadata().deletionGracePeriodSeconds().orElse(0L).intValue();
    return pod.metadata().deletionTimestamp().map(time -> time.minusSeconds(gracePeriod));
  }
}
