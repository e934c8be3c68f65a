package io.binnacle.controllers.garbagecollector;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.meta.v1.DeleteOptions;
import io.binnacle.views.meta.v1.Preconditions;
import java.util.Optional;
import java.util.Set;

/// Deletes and changes objects, unless they are gone already.
final class ObjectWrites {
  private final ControllerClient client;

  ObjectWrites(ControllerClient client) {
    this.client = client;
  }

  /// Unblocks the deletion of the owners.
  ///
  /// @return the changed object; the same if it is gone or has other owners now
  GraphNode unblockOwners(GraphNode node) throws SpiException {
    Optional<AnyObject> latest =
        read(node).filter(object -> OwnerRef.of(object).equals(node.owners()));
    return latest.isEmpty()
        ? node
        : patch(node, MetadataPatch.unblockingOwners(latest.get()))
            .map(patched -> GraphNode.of(node.kind(), node.key(), patched))
            .orElse(node);
  }

  /// Returns an object with its newest resourceVersion, since the graph misses the updates that
  /// change none of [GraphNode#FIELDS]. Almost every pod has had such an update, and a conflict
  /// would cost two more requests.
  ///
  /// @return the same object if it is gone or [has another state][GraphNode#hasSameState] now
  GraphNode withNewestVersion(GraphNode node) throws SpiException {
    if (node.kind().isAggregated()) {
      return node;
    }
    return read(node)
        .map(object -> GraphNode.of(node.kind(), node.key(), object.json()))
        .filter(node::hasSameState)
        .orElse(node);
  }

  /// Removes the references to some owners.
  void release(GraphNode node, Set<String> released) throws SpiException {
    // Hundreds of these calls can wait at once, so they must not keep their parsed objects.
    Optional<Patch> change =
        read(node).map(object -> MetadataPatch.withoutOwners(object, released));
    if (change.isPresent()) {
      patch(node, change.get());
    }
  }

  /// Returns an object, from the cache if its kind is cached; empty if it is gone.
  private Optional<AnyObject> read(GraphNode node) throws SpiException {
    Optional<ObjectValue> found =
        node.kind().isAggregated()
            ? client.fetch(node.kind().resource(), node.key(), "")
            : client.get(node.kind().resource(), node.key());
    return found.map(AnyObject::of).filter(object -> object.uid().equals(node.uid()));
  }

  /// @return empty if the object is gone
  private Optional<ObjectValue> patch(GraphNode node, Patch patch) throws SpiException {
    try {
      return Optional.of(client.patch(node.kind().resource(), node.key(), "", patch));
    } catch (ApiFailure e) {
      if (!NOT_FOUND.matches(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /// Deletes an object, unless its owners, its deletion or its policy have changed in the meantime.
  /// An outdated policy would remove a new `orphan` finalizer, and the dependents would be deleted.
  void delete(GraphNode node, String policy) throws SpiException {
    Preconditions sameObject = new Preconditions().withUid(node.uid());
    try {
      deleteIf(sameObject.withResourceVersion(node.resourceVersion()), node, policy);
    } catch (ApiFailure e) {
      if (!CONFLICT.matches(e)) {
        throw e;
      }
      // The cache may not have received the conflicting change yet.
      Optional<AnyObject> latest =
          client
              .fetch(node.kind().resource(), node.key(), "")
              .map(AnyObject::of)
              .filter(object -> object.uid().equals(node.uid()));
      if (latest.isPresent()) {
        if (!node.hasSameState(GraphNode.of(node.kind(), node.key(), latest.get().json()))) {
          throw e;
        }
        // Only other fields have changed, such as the status of a pod, which can change often.
        deleteIf(sameObject, node, policy);
      }
    }
  }

  private void deleteIf(Preconditions preconditions, GraphNode node, String policy)
      throws ApiFailure {
    attempt(
        () ->
            client.delete(
                node.kind().resource(),
                node.key(),
                new DeleteOptions()
                    .withPreconditions(preconditions)
                    .withPropagationPolicy(policy)
                    .json()),
        NOT_FOUND);
  }

  void removeFinalizer(GraphNode node, String finalizer) throws SpiException {
    Optional<AnyObject> latest = read(node);
    if (latest.isPresent() && latest.get().hasFinalizer(finalizer)) {
      patch(node, MetadataPatch.withoutFinalizer(latest.get(), finalizer));
    }
  }
}
