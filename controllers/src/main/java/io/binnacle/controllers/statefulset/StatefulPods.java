package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;

/// Creates, updates and deletes single pods of a StatefulSet with their claims, and records Events
/// about this.
record StatefulPods(ControllerClient client, StatefulSetSpec spec, VolumeClaims claims) {

  /// Creates a pod after its claims. Does nothing while an earlier claim of the same name still has
  /// to be deleted.
  void create(int ordinal, Revision revision) throws SpiException {
    ObjectValue pod = new PodIdentity(spec, ordinal).podOf(revision.template(), revision.name());
    if (claims.waitForDeletion(ordinal, ObjectMeta.name(pod))) {
      return;
    }
    try {
      claims.create(pod, ordinal);
      var _ = client.create(Pods.RESOURCE, ObjectMeta.namespace(spec.set()), pod);
    } catch (ApiFailure e) {
      recordFailure("Create", pod, e);
      throw e;
    }
    recordSuccess("Create", pod);
  }

  /// Restores the labels, volumes and claims of a pod if they are not as they must be.
  void restore(ObjectValue pod, int ordinal) throws SpiException {
    ObjectValue updated = new PodIdentity(spec, ordinal).applyTo(pod);
    try {
      if (Pods.phase(pod).equals("Pending") || !updated.equals(pod)) {
        claims.create(pod, ordinal);
      }
      claims.setOwners(pod, ordinal);
      if (updated.equals(pod)) {
        return;
      }
      var _ = client.update(Pods.RESOURCE, "", updated);
    } catch (ApiFailure e) {
      recordFailure("Update", pod, e);
      throw e;
    }
    recordSuccess("Update", pod);
  }

  /// Deletes a pod, unless it is being deleted already.
  void delete(ObjectValue pod) throws SpiException {
    if (ObjectMeta.isBeingDeleted(pod)) {
      return;
    }
    try {
      client.delete(Pods.RESOURCE, ObjectMeta.key(pod), ObjectMeta.deleteOptions(pod));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        recordFailure("Delete", pod, e);
        throw e;
      }
    }
    recordSuccess("Delete", pod);
  }

  private void recordSuccess(String action, ObjectValue pod) {
    client.recordEvent(
        spec.set(),
        EventType.NORMAL,
        "Successful" + action,
        "%s Pod %s in StatefulSet %s successful"
            .formatted(action, ObjectMeta.name(pod), ObjectMeta.name(spec.set())));
  }

  private void recordFailure(String action, ObjectValue pod, ApiFailure failure) {
    // A conflict is not worth an Event: the next attempt sees the other change.
    if (failure.kind() == ErrorKind.CONFLICT || ApiFailures.isNamespaceTerminating(failure)) {
      return;
    }
    client.recordEvent(
        spec.set(),
        EventType.WARNING,
        "Failed" + action,
        "%s Pod %s in StatefulSet %s failed error: %s"
            .formatted(
                action, ObjectMeta.name(pod), ObjectMeta.name(spec.set()), failure.getMessage()));
  }
}
