package io.binnacle.controllers.volumeprotection;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// A resource whose objects have a finalizer that delays their deletion while they are in use.
record ProtectedResource(GroupVersionResource resource, String finalizer) {
  static final ProtectedResource CLAIMS =
      new ProtectedResource(
          GroupVersionResource.core("persistentvolumeclaims"), "kubernetes.io/pvc-protection");
  static final ProtectedResource VOLUMES =
      new ProtectedResource(
          GroupVersionResource.core("persistentvolumes"), "kubernetes.io/pv-protection");
  static final ProtectedResource ATTRIBUTES_CLASSES =
      new ProtectedResource(
          new GroupVersionResource("storage.k8s.io", "v1", "volumeattributesclasses"),
          "kubernetes.io/vac-protection");

  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  /// Whether an object is being deleted and only waits until it is no longer in use.
  boolean isDeletionCandidate(ObjectValue object) {
    return ObjectMeta.isBeingDeleted(object) && Finalizers.has(object, finalizer);
  }

  /// Whether an object lacks the finalizer, which admission usually adds.
  boolean isUnprotected(ObjectValue object) {
    return !ObjectMeta.isBeingDeleted(object) && !Finalizers.has(object, finalizer);
  }

  void protect(ObjectValue object, ControllerClient client) throws SpiException {
    save(Finalizers.with(object, finalizer), client);
  }

  void release(ObjectValue object, ControllerClient client) throws SpiException {
    save(Finalizers.without(object, finalizer), client);
  }

  /// Saves an object, unless it was changed or deleted in the meantime: that change causes another
  /// reconciliation.
  private void save(ObjectValue object, ControllerClient client) throws SpiException {
    try {
      var _ = client.update(resource, "", object);
    } catch (ApiFailure e) {
      if (e.status().code() != CONFLICT && e.status().code() != NOT_FOUND) {
        throw e;
      }
    }
  }
}
