package io.binnacle.controllers.endpointslice;

import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.List;

/// The EndpointSlices of a Service to create, update and delete.
///
/// @param created slices without a name
/// @param updated existing slices with new contents
/// @param deleted existing slices
record SliceChanges(
    List<EndpointSlice> created, List<EndpointSlice> updated, List<EndpointSlice> deleted) {
  SliceChanges {
    created = List.copyOf(created);
    updated = List.copyOf(updated);
    deleted = List.copyOf(deleted);
  }

  static SliceChanges none() {
    return new SliceChanges(List.of(), List.of(), List.of());
  }

  static SliceChanges deletionOf(List<EndpointSlice> slices) {
    return new SliceChanges(List.of(), List.of(), slices);
  }

  SliceChanges plus(SliceChanges other) {
    return new SliceChanges(
        concatenate(created, other.created),
        concatenate(updated, other.updated),
        concatenate(deleted, other.deleted));
  }

  private static List<EndpointSlice> concatenate(
      List<EndpointSlice> first, List<EndpointSlice> second) {
    List<EndpointSlice> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
