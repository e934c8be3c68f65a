package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;

/// Creates and deletes the pods of a workload, and records Events about it.
///
/// @param owner the workload, with `apiVersion` and `kind`
public record PodControl(ControllerClient client, ObjectValue owner) {
  /// Creates a pod in the owner's namespace. Does nothing if the namespace is being deleted.
  public void create(ObjectValue pod) throws SpiException {
    if (ObjectMeta.labels(pod).isEmpty()) {
      throw new SpiException(ErrorKind.CALLER, "NO_LABELS", "unable to create pods, no labels");
    }
    try {
      ObjectValue created = client.create(Pods.RESOURCE, ObjectMeta.namespace(owner), pod);
      client.recordEvent(
          owner, EventType.NORMAL, "SuccessfulCreate", "Created pod: " + ObjectMeta.name(created));
    } catch (ApiFailure e) {
      if (ApiFailures.isNamespaceTerminating(e)) {
        return;
      }
      client.recordEvent(
          owner, EventType.WARNING, "FailedCreate", "Error creating: " + e.getMessage());
      throw e;
    }
  }

  /// Deletes a pod, unless it has been deleted already.
  public void delete(ObjectValue pod) throws SpiException {
    try {
      client.delete(Pods.RESOURCE, ObjectMeta.key(pod), ObjectMeta.deleteOptions(pod));
      client.recordEvent(
          owner, EventType.NORMAL, "SuccessfulDelete", "Deleted pod: " + ObjectMeta.name(pod));
    } catch (ApiFailure e) {
      if (ApiFailures.isNotFound(e) || e.kind() == ErrorKind.CONFLICT) {
        return; // After a conflict another pod has the name.
      }
      client.recordEvent(
          owner, EventType.WARNING, "FailedDelete", "Error deleting: " + e.getMessage());
      throw e;
    }
  }
}
