package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The finalizer that prevents the removal of a pod until its Job has counted it as succeeded or
/// failed.
final class TrackingFinalizer {
  static final String NAME = "batch.kubernetes.io/job-tracking";

  private TrackingFinalizer() {}

  static boolean isOn(ObjectValue pod) {
    return pod.texts("metadata", "finalizers").contains(NAME);
  }

  /// Returns the Job that must remove the finalizer from a pod. The name is empty if the pod has no
  /// controller any more.
  static List<ObjectKey> jobOf(ObjectValue pod) {
    String namespace = ObjectMeta.namespace(pod);
    return OwnerReference.controllerOf(pod)
        .map(
            owner ->
                owner.kind().equals(JobController.KIND)
                    ? List.of(new ObjectKey(namespace, owner.name()))
                    : List.<ObjectKey>of())
        .orElseGet(() -> List.of(new ObjectKey(namespace, "")));
  }

  /// Indexes the pods with the finalizer by [#jobOf].
  static List<String> indexValues(ObjectValue pod) {
    return isOn(pod) ? jobOf(pod).stream().map(ObjectKey::toString).toList() : List.of();
  }

  /// Removes the finalizer, unless the pod is gone.
  static void remove(ObjectValue pod, ControllerClient client) throws SpiException {
    remove(pod, ObjectValue.builder(), client);
  }

  /// Removes the finalizer if the pod has not changed: a Job may adopt it at the same time.
  static void removeFromOrphan(ObjectValue pod, ControllerClient client) throws SpiException {
    ObjectValue.Builder metadata = ObjectValue.builder();
    pod.at("metadata", "resourceVersion")
        .ifPresent(version -> metadata.put("resourceVersion", version));
    remove(pod, metadata, client);
  }

  private static void remove(ObjectValue pod, ObjectValue.Builder metadata, ControllerClient client)
      throws SpiException {
    metadata.put("$deleteFromPrimitiveList/finalizers", ListValue.of(Value.of(NAME)));
    try {
      var _ =
          client.patch(
              Pods.RESOURCE,
              ObjectMeta.key(pod),
              "",
              Patch.strategicMerge(ObjectValue.of("metadata", metadata.build())));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
    }
  }
}
