package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.pod.Pods;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.core.v1.PodStatus;
import java.time.Clock;
import java.util.Collection;
import java.util.List;

/// Marks the pods of failed nodes as not ready, which their kubelets cannot do.
record PodReadiness(TypedClient client, Clock clock) {
  private static final int NOT_FOUND = 404;

  /// Sets the condition `Ready` of pods to `False`, if they have it.
  void markNotReady(Collection<Pod> pods) throws SpiException, InterruptedException {
    ConcurrentCalls.forEach(pods.stream().filter(Pods::isReady).toList(), this::markNotReady)
        .check();
  }

  private void markNotReady(Pod pod) throws SpiException {
    var notReady =
        new PodCondition()
            .withType("Ready")
            .withStatus(Conditions.FALSE)
            .withLastTransitionTime(clock.instant());
    try {
      Pods.patchStatus(pod, new PodStatus().withConditions(List.of(notReady)), client);
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND) {
        return;
      }
      throw e;
    }
    client.recordEvent(pod, EventType.WARNING, "NodeNotReady", "Node is not ready");
  }
}
