package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Disruption;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;

/// Deletes pods that do not tolerate a taint.
///
/// @param eventReason the reason of the Events about it
record PodEviction(Disruption disruption, String eventReason) {
  private static final int NOT_FOUND = 404;

  /// Deletes a pod, if it still exists.
  ///
  /// @param message the message of the Event
  void evict(ObjectValue pod, String message, ControllerClient client, Instant now)
      throws SpiException {
    try {
      disruption.mark(pod, client, now);
      client.delete(
          Pods.RESOURCE,
          ObjectMeta.key(pod),
          ObjectValue.of("preconditions", ObjectValue.of("uid", Value.of(ObjectMeta.uid(pod)))));
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND) {
        return;
      }
      throw e;
    }
    record(ObjectMeta.key(pod), ObjectMeta.uid(pod), message, client);
  }

  /// Records an Event about a pod, which may no longer exist.
  void record(ObjectKey pod, String uid, String message, ControllerClient client) {
    ObjectValue metadata =
        ObjectValue.builder()
            .put("namespace", pod.namespace())
            .put("name", pod.name())
            .put("uid", uid)
            .build();
    client.recordEvent(
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", "Pod")
            .put("metadata", metadata)
            .build(),
        EventType.NORMAL,
        eventReason,
        message);
  }
}
