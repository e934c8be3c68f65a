package io.binnacle.controllers.endpointslice;

import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// The EndpointSlices of a Service to create, update and delete.
///
/// @param created slices without a name
/// @param updated existing slices with new contents
/// @param deleted existing slices
record SliceChanges(
    List<ObjectValue> created, List<ObjectValue> updated, List<ObjectValue> deleted) {
  SliceChanges {
    created = List.copyOf(created);
    updated = List.copyOf(updated);
    deleted = List.copyOf(deleted);
  }

  static SliceChanges none() {
    return new SliceChanges(List.of(), List.of(), List.of());
  }

  static SliceChanges deletionOf(List<ObjectValue> slices) {
    return new SliceChanges(List.of(), List.of(), slices);
  }

  SliceChanges plus(SliceChanges other) {
    return new SliceChanges(
        concatenate(created, other.created),
        concatenate(updated, other.updated),
        concatenate(deleted, other.deleted));
  }

  private static List<ObjectValue> concatenate(List<ObjectValue> first, List<ObjectValue> second) {
    List<ObjectValue> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
