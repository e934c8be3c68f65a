package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Determines when a pod ended.
final class EndTime {
  private EndTime() {}

  /// Returns when the last container ended. If that is not known, when the pod ceased to be ready,
  /// else when its deletion began, else when it was created.
  static Instant of(ObjectValue pod) {
    return ofContainers(pod)
        .or(() -> ofReadiness(pod))
        .or(() -> ofDeletion(pod))
        .or(() -> ObjectMeta.created(pod))
        .orElse(Instant.EPOCH);
  }

  /// Sidecars count too, since they end after the other containers.
  private static Optional<Instant> ofContainers(ObjectValue pod) {
    List<Optional<String>> sidecars =
        pod.objects("spec", "initContainers").stream()
            .filter(container -> container.hasTextAt("Always", "restartPolicy"))
            .map(container -> container.text("name"))
            .toList();
    List<Optional<Instant>> times =
        Stream.concat(
                pod.objects("status", "containerStatuses").stream(),
                pod.objects("status", "initContainerStatuses").stream()
                    .filter(container -> sidecars.contains(container.text("name"))))
            .map(container -> Timestamps.parse(container.text("state", "terminated", "finishedAt")))
            .toList();
    return times.stream().allMatch(Optional::isPresent)
        ? times.stream().flatMap(Optional::stream).max(Instant::compareTo)
        : Optional.empty();
  }

  private static Optional<Instant> ofReadiness(ObjectValue pod) {
    return Timestamps.parse(
        Conditions.find(pod, "Ready")
            .filter(ready -> ready.hasTextAt("False", "status"))
            .flatMap(ready -> ready.text("lastTransitionTime")));
  }

  /// `deletionTimestamp` is when the grace period ends.
  private static Optional<Instant> ofDeletion(ObjectValue pod) {
    return Timestamps.parse(pod.text("metadata", "deletionTimestamp"))
        .map(
            time ->
                time.minusSeconds(
                    FieldValues.number(pod, "metadata", "deletionGracePeriodSeconds")));
  }
}
