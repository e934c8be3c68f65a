package io.binnacle.controllers.garbagecollector;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.Set;

/// Deletes and changes objects, unless they are gone already.
record ObjectWrites(ControllerClient client) {
  private static final int CONFLICT = 409;

  /// Unblocks the deletion of the owners.
  ///
  /// @return the changed object; the same if it is gone or has other owners now
  GraphNode unblockOwners(GraphNode node) throws SpiException {
    Optional<ObjectValue> latest =
        read(node).filter(object -> OwnerReference.of(object).equals(node.owners()));
    return latest.isEmpty()
        ? node
        : patch(node, MetadataPatch.unblockingOwners(latest.get()))
            .map(patched -> GraphNode.of(node.kind(), node.key(), patched))
            .orElse(node);
  }

  /// Removes the references to some owners.
  void release(GraphNode node, Set<String> released) throws SpiException {
    Optional<ObjectValue> latest = read(node);
    if (latest.isPresent()) {
      var _ = patch(node, MetadataPatch.withoutOwners(latest.get(), released));
    }
  }

  /// Returns an object, from the cache if its kind is cached; empty if it is gone.
  private Optional<ObjectValue> read(GraphNode node) throws SpiException {
    Optional<ObjectValue> found =
        node.kind().isAggregated()
            ? client.fetch(node.kind().resource(), node.key(), "")
            : client.get(node.kind().resource(), node.key());
    return found.filter(object -> ObjectMeta.uid(object).equals(node.uid()));
  }

  /// @return empty if the object is gone
  private Optional<ObjectValue> patch(GraphNode node, Patch patch) throws SpiException {
    try {
      return Optional.of(client.patch(node.kind().resource(), node.key(), "", patch));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /// Deletes an object, unless it has got other owners in the meantime.
  void delete(GraphNode node, String policy) throws SpiException {
    ObjectValue sameObject = ObjectValue.of("uid", Value.of(node.uid()));
    try {
      deleteIf(sameObject.with("resourceVersion", Value.of(node.resourceVersion())), node, policy);
    } catch (ApiFailure e) {
      if (e.status().code() != CONFLICT) {
        throw e;
      }
      // The cache may not have received the conflicting change yet.
      Optional<ObjectValue> latest =
          client
              .fetch(node.kind().resource(), node.key(), "")
              .filter(object -> ObjectMeta.uid(object).equals(node.uid()));
      if (latest.isPresent()) {
        if (!OwnerReference.of(latest.get()).equals(node.owners())) {
          throw e;
        }
        // Only other fields have changed, such as the status of a pod, which can change often.
        deleteIf(sameObject, node, policy);
      }
    }
  }

  private void deleteIf(ObjectValue preconditions, GraphNode node, String policy)
      throws ApiFailure {
    try {
      client.delete(
          node.kind().resource(),
          node.key(),
          ObjectValue.builder()
              .put("preconditions", preconditions)
              .put("propagationPolicy", policy)
              .build());
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
    }
  }

  void removeFinalizer(GraphNode node, String finalizer) throws SpiException {
    Optional<ObjectValue> latest = read(node);
    if (latest.isPresent() && Finalizers.has(latest.get(), finalizer)) {
      var _ = patch(node, MetadataPatch.withoutFinalizer(latest.get(), finalizer));
    }
  }
}
