package io.binnacle.controllers.endpointslicemirroring;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.service.SliceChanges;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/// Matches existing slices with desired ones, so that few are created and deleted. Prefers existing
/// slices with the same ports.
final class SliceReplacement {

  private final List<EndpointSlice> updated = new ArrayList<>();
  private final List<EndpointSlice> existing;
  private final List<EndpointSlice> desired;

  private SliceReplacement(List<EndpointSlice> existing, List<EndpointSlice> desired) {
    this.existing = new ArrayList<>(existing);
    this.desired = new ArrayList<>(desired);
  }

  static SliceChanges plan(List<EndpointSlice> existing, List<EndpointSlice> desired) {
    SliceReplacement replacement = new SliceReplacement(existing, desired);
    replacement.pair(SliceReplacement::haveSamePorts);
    replacement.pair((_, _) -> true);
    return new SliceChanges(replacement.desired, replacement.updated, replacement.existing);
  }

  private void pair(BiPredicate<EndpointSlice, EndpointSlice> matches) {
    for (EndpointSlice slice : List.copyOf(desired)) {
      existing.stream()
          .filter(old -> old.addressType().equals(slice.addressType()))
          .filter(old -> matches.test(old, slice))
          .findFirst()
          .ifPresent(
              old -> {
                existing.remove(old);
                desired.remove(slice);
                EndpointSlice changed = withContents(old, slice);
                if (!changed.equals(old)) {
                  updated.add(withGenerateName(changed, old, slice));
                }
              });
    }
  }

  private static boolean haveSamePorts(EndpointSlice slice, EndpointSlice other) {
    return HashTables.setOf(slice.ports()).equals(HashTables.setOf(other.ports()));
  }

  private static EndpointSlice withContents(EndpointSlice old, EndpointSlice slice) {
    EndpointSlice changed =
        old.withEndpoints(slice.endpoints())
            .withMetadata(
                old.metadata()
                    .withLabels(slice.labels())
                    .withAnnotations(slice.annotations())
                    .withOwnerReferences(slice.metadata().ownerReferences()));
    return haveSamePorts(old, slice) ? changed : changed.withPorts(slice.ports());
  }

  /// Kubernetes drops the field in an update, unless it reuses the slice for other ports.
  private static EndpointSlice withGenerateName(
      EndpointSlice changed, EndpointSlice old, EndpointSlice slice) {
    String prefix = haveSamePorts(old, slice) ? "" : slice.metadata().generateName();
    return changed.withMetadata(metadata -> metadata.withGenerateName(prefix));
  }
}
