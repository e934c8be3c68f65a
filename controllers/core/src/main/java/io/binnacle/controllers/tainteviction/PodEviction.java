package io.binnacle.controllers.tainteviction;

import static io.binnacle.controllers.common.ExpectedFailure.NOT_FOUND;

import io.binnacle.controllers.common.pod.Disruption;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.time.Instant;

/// Deletes pods that do not tolerate a taint.
///
/// @param eventReason the reason of the Events about it
record PodEviction(Disruption disruption, String eventReason) {

  /// Deletes a pod, if it still exists.
  ///
  /// @param message the message of the Event
  /// @return whether it existed
  boolean evict(Pod pod, String message, TypedClient client, Instant now) throws SpiException {
    try {
      disruption.mark(pod, client, now);
      if (client.delete(pod)) {
        record(pod.key(), pod.uid(), message, client);
        return true;
      }
    } catch (ApiFailure e) {
      if (!NOT_FOUND.matches(e)) {
        throw e;
      }
    }
    return false;
  }

  /// Records an Event about a pod, which may no longer exist.
  void record(ObjectKey pod, String uid, String message, TypedClient client) {
    var metadata =
        new ObjectMeta().withNamespace(pod.namespace()).withName(pod.name()).withUid(uid);
    client.recordEvent(new Pod().withMetadata(metadata), EventType.NORMAL, eventReason, message);
  }
}
