package io.binnacle.manifests;

import io.binnacle.views.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// When a cluster was exported, which tells what was stuck from what had only just begun.
record ExportTime(Instant time) {
  private static final Duration STUCK_AFTER = Duration.ofMinutes(5);

  /// Kubelets and leaders renew their Leases every few seconds.
  ///
  /// @param now stands in if there are no Leases
  static ExportTime of(List<ManifestObject> objects, Instant now) {
    return new ExportTime(
        objects.stream()
            .filter(object -> object.isExported() && object.is("Lease.coordination.k8s.io"))
            .flatMap(lease -> Lease.of(lease.value()).spec().renewTime().stream())
            .max(Instant::compareTo)
            .orElse(now));
  }

  /// Whether something that began at this time should have ended before the export.
  boolean isStuckSince(Optional<Instant> start) {
    return start.filter(began -> began.plus(STUCK_AFTER).isBefore(time)).isPresent();
  }
}
