package io.binnacle.controllers.common.service;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.spi.SpiException;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.discovery.v1.EndpointSlice;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The EndpointSlices of a Service to create, update and delete.
///
/// @param created slices without a name
/// @param updated existing slices with new contents
/// @param deleted existing slices
public record SliceChanges(
    List<EndpointSlice> created, List<EndpointSlice> updated, List<EndpointSlice> deleted) {
  public SliceChanges {
    created = List.copyOf(created);
    updated = List.copyOf(updated);
    deleted = List.copyOf(deleted);
  }

  public static SliceChanges none() {
    return new SliceChanges(List.of(), List.of(), List.of());
  }

  public static SliceChanges deletionOf(List<EndpointSlice> slices) {
    return new SliceChanges(List.of(), List.of(), slices);
  }

  public SliceChanges plus(SliceChanges other) {
    return new SliceChanges(
        concatenate(created, other.created),
        concatenate(updated, other.updated),
        concatenate(deleted, other.deleted));
  }

  /// Returns the changes with a further change of each slice that is created or updated.
  public SliceChanges map(UnaryOperator<EndpointSlice> change) {
    return new SliceChanges(
        created.stream().map(change).toList(), updated.stream().map(change).toList(), deleted);
  }

  /// Writes the changes. Creates no slices if their owner or namespace is being deleted.
  public void write(boolean isOwnerDeleted, TypedClient client)
      throws SpiException, InterruptedException {
    if (!isOwnerDeleted) {
      ConcurrentCalls.forEach(
              created, slice -> attempt(() -> client.create(slice), NAMESPACE_TERMINATING))
          .check();
    }
    ConcurrentCalls.forEach(updated, client::update).check();
    ConcurrentCalls.forEach(
            deleted, slice -> client.delete(EndpointSlice.TYPE, slice.key(), new DeleteOptions()))
        .check();
  }

  private static List<EndpointSlice> concatenate(
      List<EndpointSlice> first, List<EndpointSlice> second) {
    List<EndpointSlice> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
