package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Evicts the victims of preemption: pods with a lower priority than one that waits.
record Evictions(PodStatusWriter statuses, ControllerClient client) {
  private static final int NOT_FOUND = 404;

  /// Another pod has the name by now.
  private static final int CONFLICT = 409;

  /// Deletes the victims gracefully, and clears the nominated node of other pods with a lower
  /// priority.
  void run(Step.Preempt step) throws SpiException, InterruptedException {
    for (PodInfo displaced : step.displaced()) {
      statuses.nominate(displaced, "", client);
    }
    List<PodInfo> victims =
        step.victims().stream().filter(victim -> !victim.isBeingDeleted()).toList();
    ConcurrentCalls.forEach(victims, victim -> evict(victim, step)).check();
  }

  private void evict(PodInfo victim, Step.Preempt step) throws SpiException {
    PodInfo preemptor = step.queued().pod();
    try {
      statuses.markPreempted(victim, preemptor.schedulerName(), client);
      client.delete(
          Pods.RESOURCE,
          victim.key(),
          ObjectValue.of("preconditions", ObjectValue.of("uid", Value.of(victim.uid()))));
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND || e.status().code() == CONFLICT) {
        return;
      }
      throw e;
    }
    client.recordEvent(SchedulerEvents.preempted(victim, preemptor, step.node()));
  }
}
