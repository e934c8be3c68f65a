package io.binnacle.controllers.podgc;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Disruption;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.util.Optional;

/// Deletes pods without waiting for a kubelet.
record ForcedDeletion(ControllerClient client, Clock clock) {
  private static final int NOT_FOUND = 404;

  /// Deletes a pod, if it still exists. If it has not ended, its phase is first set to `Failed`,
  /// since no kubelet will do this and its workload must replace it.
  ///
  /// @param disruption why it is deleted, if the cause lies outside of the pod
  void delete(ObjectValue pod, Optional<Disruption> disruption) throws SpiException {
    if (waitsForFinalizers(pod)) {
      return;
    }
    try {
      if (!Pods.hasEnded(pod)) {
        Pods.patchStatus(pod, failure(pod, disruption), client);
      }
      client.delete(
          Pods.RESOURCE,
          ObjectMeta.key(pod),
          ObjectValue.builder()
              .put("gracePeriodSeconds", 0)
              .put("preconditions", ObjectValue.of("uid", Value.of(ObjectMeta.uid(pod))))
              .build());
    } catch (ApiFailure e) {
      if (e.status().code() != NOT_FOUND) {
        throw e;
      }
    }
  }

  /// Whether the pod has been deleted and exists only because of its finalizers, so that another
  /// deletion would change nothing.
  private static boolean waitsForFinalizers(ObjectValue pod) {
    return Pods.hasEnded(pod)
        && pod.integer("metadata", "deletionGracePeriodSeconds").equals(Optional.of(0L));
  }

  private ObjectValue failure(ObjectValue pod, Optional<Disruption> disruption) {
    ObjectValue.Builder status =
        ObjectValue.builder()
            .put("phase", "Failed")
            .put("observedGeneration", ObjectMeta.generation(pod));
    disruption.ifPresent(
        cause -> status.put("conditions", ListValue.of(cause.condition(pod, clock.instant()))));
    return status.build();
  }
}
