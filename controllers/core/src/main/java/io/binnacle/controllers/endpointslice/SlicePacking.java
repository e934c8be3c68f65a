package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.common.service.SliceChanges;
import io.binnacle.views.discovery.v1.Endpoint;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Distributes endpoints with the same ports over slices. Changes as few slices as possible, even
/// if there are more than necessary, since every change of a slice is sent to every node.
///
/// @param template a new slice without endpoints
/// @param capacity the maximum number of endpoints in a slice
record SlicePacking(EndpointSlice template, int capacity) {

  /// A slice while it is filled.
  ///
  /// @param existing the slice as it is; empty for a new one
  private record Draft(Optional<EndpointSlice> existing, List<Endpoint> endpoints) {
    int size() {
      return endpoints.size();
    }
  }

  /// Returns how `slices` must change to contain the desired endpoints and no others.
  SliceChanges pack(List<EndpointSlice> slices, List<Endpoint> desired) {
    Map<EndpointIdentity, Endpoint> missing = new LinkedHashMap<>();
    desired.forEach(endpoint -> missing.put(EndpointIdentity.of(endpoint), endpoint));
    List<Draft> unchanged = new ArrayList<>();
    List<Draft> changed = new ArrayList<>();
    List<EndpointSlice> deleted = new ArrayList<>();
    for (EndpointSlice slice : slices) {
      Draft draft = new Draft(Optional.of(slice), takeDesired(slice, missing));
      if (!hasChanged(draft)) {
        unchanged.add(draft);
      } else if (draft.size() == 0 && !slice.endpoints().isEmpty()) {
        deleted.add(slice);
      } else {
        changed.add(draft);
      }
    }
    changed.sort(Comparator.comparingInt(Draft::size).reversed());
    changed.forEach(draft -> fill(draft, missing));
    List<EndpointSlice> created = new ArrayList<>();
    while (!missing.isEmpty()) {
      Optional<Draft> withRoom = fullestWithRoom(unchanged, missing.size());
      Draft draft = withRoom.orElseGet(() -> new Draft(Optional.empty(), new ArrayList<>()));
      fill(draft, missing);
      if (withRoom.isPresent()) {
        changed.add(draft);
      } else {
        created.add(template.withEndpoints(draft.endpoints()));
      }
    }
    List<EndpointSlice> updated =
        changed.stream()
            .flatMap(draft -> draft.existing().map(slice -> updated(slice, draft)).stream())
            .toList();
    return new SliceChanges(created, updated, deleted);
  }

  /// Returns the endpoints of a slice that are still desired, as they should be, and removes them
  /// from `missing`.
  private static List<Endpoint> takeDesired(
      EndpointSlice slice, Map<EndpointIdentity, Endpoint> missing) {
    List<Endpoint> kept = new ArrayList<>();
    for (Endpoint endpoint : slice.endpoints()) {
      Optional.ofNullable(missing.remove(EndpointIdentity.of(endpoint))).ifPresent(kept::add);
    }
    return kept;
  }

  private boolean hasChanged(Draft draft) {
    return draft
        .existing()
        .filter(slice -> slice.endpoints().equals(draft.endpoints()))
        .filter(slice -> slice.labels().equals(template.labels()))
        .isEmpty();
  }

  private void fill(Draft draft, Map<EndpointIdentity, Endpoint> missing) {
    Iterator<Endpoint> next = missing.values().iterator();
    while (next.hasNext() && draft.size() < capacity) {
      draft.endpoints().add(next.next());
      next.remove();
    }
  }

  /// Returns the slice that has the least room left when it gets `count` more endpoints.
  private Optional<Draft> fullestWithRoom(List<Draft> drafts, int count) {
    return drafts.stream()
        .filter(draft -> draft.size() + count <= capacity)
        .max(Comparator.comparingInt(Draft::size));
  }

  private EndpointSlice updated(EndpointSlice slice, Draft draft) {
    return slice
        .withMetadata(metadata -> metadata.withLabels(template.labels()))
        .withEndpoints(draft.endpoints());
  }
}
