package io.binnacle.controllers.volumeprotection;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;
import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;
import static io.binnacle.controllers.common.ExpectedFailure.attempt;

import io.binnacle.spi.SpiException;
import io.binnacle.views.ApiObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.client.TypedClient;
import java.util.function.Predicate;

/// A resource whose objects have a finalizer that delays their deletion while they are in use.
record ProtectedResource(String finalizer) {
  static final ProtectedResource CLAIMS = new ProtectedResource("kubernetes.io/pvc-protection");
  static final ProtectedResource VOLUMES = new ProtectedResource("kubernetes.io/pv-protection");
  static final ProtectedResource ATTRIBUTES_CLASSES =
      new ProtectedResource("kubernetes.io/vac-protection");

  /// Whether an object is being deleted and only waits until it is no longer in use.
  boolean isDeletionCandidate(ApiObject<?> object) {
    return object.isBeingDeleted() && object.hasFinalizer(finalizer);
  }

  /// Whether an object lacks the finalizer, which admission usually adds.
  boolean isUnprotected(ApiObject<?> object) {
    return !object.isBeingDeleted() && !object.hasFinalizer(finalizer);
  }

  /// Adds a missing finalizer, or removes it from an object that is being deleted and is unused.
  <T extends ResourceObject<T>> void reconcile(T object, Predicate<T> isUsed, TypedClient client)
      throws SpiException {
    if (isUnprotected(object)) {
      protect(object, client);
    } else if (isDeletionCandidate(object) && !isUsed.test(object)) {
      release(object, client);
    }
  }

  <T extends ResourceObject<T>> void protect(T object, TypedClient client) throws SpiException {
    save(object.withFinalizer(finalizer), client);
  }

  <T extends ResourceObject<T>> void release(T object, TypedClient client) throws SpiException {
    save(object.withoutFinalizer(finalizer), client);
  }

  /// Saves an object, unless it was changed or deleted in the meantime: that change causes another
  /// reconciliation.
  private static <T extends ResourceObject<T>> void save(T object, TypedClient client)
      throws SpiException {
    attempt(() -> client.update(object), CONFLICT, NOT_FOUND);
  }
}
