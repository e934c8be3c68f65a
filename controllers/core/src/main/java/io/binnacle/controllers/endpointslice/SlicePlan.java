package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Plans the slices of a Service for one address type.
///
/// @param capacity the maximum number of endpoints in a slice
record SlicePlan(ObjectValue service, AddressType addressType, int capacity) {

  /// Returns how the existing slices must change.
  ///
  /// @param existing the slices with this address type and the labels of the Service
  SliceChanges changes(List<ObjectValue> existing, DesiredEndpoints desired) {
    Map<Set<Value>, List<ObjectValue>> byPorts = new LinkedHashMap<>();
    List<ObjectValue> foreign = new ArrayList<>();
    for (ObjectValue slice : existing) {
      (isOwned(slice)
              ? byPorts.computeIfAbsent(Set.copyOf(slice.objects("ports")), _ -> new ArrayList<>())
              : foreign)
          .add(slice);
    }
    SliceChanges changes = SliceChanges.deletionOf(foreign);
    for (var group : desired.byPorts().entrySet()) {
      List<ObjectValue> slices = byPorts.remove(Set.copyOf(group.getKey()));
      SlicePacking packing =
          new SlicePacking(NewSlice.of(service, addressType, group.getKey()), capacity);
      changes = changes.plus(packing.pack(slices == null ? List.of() : slices, group.getValue()));
    }
    for (List<ObjectValue> unused : byPorts.values()) {
      changes = changes.plus(SliceChanges.deletionOf(unused));
    }
    return reuseDeleted(withPlaceholder(changes, existing.size()));
  }

  /// Whether the slice is of this Service, and not of an older one with the same name.
  private boolean isOwned(ObjectValue slice) {
    return OwnerReference.of(slice).stream()
        .anyMatch(owner -> owner.uid().equals(ObjectMeta.uid(service)));
  }

  /// Adds an empty slice for a Service without endpoints, which shows clients that the controller
  /// has processed the Service.
  private SliceChanges withPlaceholder(SliceChanges changes, int existing) {
    if (changes.deleted().size() < existing || !changes.created().isEmpty()) {
      return changes;
    }
    ObjectValue placeholder = NewSlice.of(service, addressType, List.of());
    if (changes.deleted().size() == 1 && isPlaceholder(changes.deleted().getFirst(), placeholder)) {
      return SliceChanges.none();
    }
    return changes.plus(new SliceChanges(List.of(placeholder), List.of(), List.of()));
  }

  private boolean isPlaceholder(ObjectValue slice, ObjectValue placeholder) {
    return isOwned(slice)
        && slice.items("ports").isEmpty()
        && slice.items("endpoints").isEmpty()
        && ObjectMeta.labels(slice).equals(ObjectMeta.labels(placeholder));
  }

  /// Replaces pairs of a deleted and a created slice by updates, which are fewer writes.
  private SliceChanges reuseDeleted(SliceChanges changes) {
    List<ObjectValue> created = new ArrayList<>(changes.created());
    List<ObjectValue> updated = new ArrayList<>(changes.updated());
    List<ObjectValue> deleted = new ArrayList<>();
    for (ObjectValue slice : changes.deleted()) {
      if (isOwned(slice) && !created.isEmpty()) {
        updated.add(contentsOf(created.removeLast(), slice));
      } else {
        deleted.add(slice);
      }
    }
    return new SliceChanges(created, updated, deleted);
  }

  private static ObjectValue contentsOf(ObjectValue created, ObjectValue slice) {
    return slice
        .withAt(ObjectMeta.labels(created), "metadata", "labels")
        .with("ports", new ListValue(created.items("ports")))
        .with("endpoints", new ListValue(created.items("endpoints")));
  }
}
