package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.util.Collection;

/// Marks the pods of failed nodes as not ready, which their kubelets cannot do.
record PodReadiness(ControllerClient client, Clock clock) {
  private static final int NOT_FOUND = 404;

  /// Sets the condition `Ready` of pods to `False`, if they have it.
  void markNotReady(Collection<ObjectValue> pods) throws SpiException, InterruptedException {
    ConcurrentCalls.forEach(pods.stream().filter(Pods::isReady).toList(), this::markNotReady)
        .check();
  }

  private void markNotReady(ObjectValue pod) throws SpiException {
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", "Ready")
            .put("status", "False")
            .put("lastTransitionTime", Timestamps.seconds(clock.instant()))
            .build();
    ObjectValue change =
        ObjectValue.builder()
            .put("metadata", ObjectValue.of("uid", Value.of(ObjectMeta.uid(pod))))
            .put("status", ObjectValue.of("conditions", ListValue.of(condition)))
            .build();
    try {
      var _ =
          client.patch(Pods.RESOURCE, ObjectMeta.key(pod), "status", Patch.strategicMerge(change));
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND) {
        return;
      }
      throw e;
    }
    client.recordEvent(
        pod.with("apiVersion", Value.of("v1")).with("kind", Value.of("Pod")),
        EventType.WARNING,
        "NodeNotReady",
        "Node is not ready");
  }
}
