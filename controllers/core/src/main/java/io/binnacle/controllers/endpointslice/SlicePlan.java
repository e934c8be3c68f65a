package io.binnacle.controllers.endpointslice;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.service.SliceChanges;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.EndpointPort;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Plans the slices of a Service for one address type.
///
/// @param capacity the maximum number of endpoints in a slice
record SlicePlan(Service service, AddressType addressType, int capacity) {

  /// Returns how the existing slices must change.
  ///
  /// @param existing the slices with this address type and the labels of the Service
  SliceChanges changes(List<EndpointSlice> existing, DesiredEndpoints desired) {
    Map<Set<EndpointPort>, List<EndpointSlice>> byPorts = new LinkedHashMap<>();
    List<EndpointSlice> foreign = new ArrayList<>();
    for (EndpointSlice slice : existing) {
      (isOwned(slice)
              ? byPorts.computeIfAbsent(HashTables.setOf(slice.ports()), _ -> new ArrayList<>())
              : foreign)
          .add(slice);
    }
    SliceChanges changes = SliceChanges.deletionOf(foreign);
    for (var group : desired.byPorts().entrySet()) {
      List<EndpointSlice> slices = byPorts.remove(HashTables.setOf(group.getKey()));
      SlicePacking packing =
          new SlicePacking(NewSlice.of(service, addressType, group.getKey()), capacity);
      changes = changes.plus(packing.pack(slices == null ? List.of() : slices, group.getValue()));
    }
    for (List<EndpointSlice> unused : byPorts.values()) {
      changes = changes.plus(SliceChanges.deletionOf(unused));
    }
    return reuseDeleted(withPlaceholder(changes, existing.size()));
  }

  /// Whether the slice is of this Service, and not of an older one with the same name.
  private boolean isOwned(EndpointSlice slice) {
    return slice.metadata().ownerReferences().anyMatch(owner -> owner.uid().equals(service.uid()));
  }

  /// Adds an empty slice for a Service without endpoints, which shows clients that the controller
  /// has processed the Service.
  private SliceChanges withPlaceholder(SliceChanges changes, int existing) {
    if (changes.deleted().size() < existing || !changes.created().isEmpty()) {
      return changes;
    }
    EndpointSlice placeholder = NewSlice.of(service, addressType, List.of());
    if (changes.deleted().size() == 1 && isPlaceholder(changes.deleted().getFirst(), placeholder)) {
      return SliceChanges.none();
    }
    return changes.plus(new SliceChanges(List.of(placeholder), List.of(), List.of()));
  }

  private boolean isPlaceholder(EndpointSlice slice, EndpointSlice placeholder) {
    return isOwned(slice)
        && slice.ports().isEmpty()
        && slice.endpoints().isEmpty()
        && slice.labels().equals(placeholder.labels());
  }

  /// Replaces pairs of a deleted and a created slice by updates, which are fewer writes.
  private SliceChanges reuseDeleted(SliceChanges changes) {
    List<EndpointSlice> created = new ArrayList<>(changes.created());
    List<EndpointSlice> updated = new ArrayList<>(changes.updated());
    List<EndpointSlice> deleted = new ArrayList<>();
    for (EndpointSlice slice : changes.deleted()) {
      if (isOwned(slice) && !created.isEmpty()) {
        updated.add(contentsOf(created.removeLast(), slice));
      } else {
        deleted.add(slice);
      }
    }
    return new SliceChanges(created, updated, deleted);
  }

  private static EndpointSlice contentsOf(EndpointSlice created, EndpointSlice slice) {
    return slice
        .withMetadata(metadata -> metadata.withLabels(created.labels()))
        .withPorts(created.ports())
        .withEndpoints(created.endpoints());
  }
}
