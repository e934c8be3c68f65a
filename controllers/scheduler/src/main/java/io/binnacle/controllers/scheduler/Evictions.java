package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.client.TypedClient;
import java.util.List;

/// Evicts the victims of preemption: pods with a lower priority than one that waits.
record Evictions(PodStatusWriter statuses, TypedClient client) {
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
      if (client.delete(victim.object())) {
        client.untyped().recordEvent(SchedulerEvents.preempted(victim, preemptor, step.node()));
      }
    } catch (ApiFailure e) {
      if (e.status().code() != CONFLICT) {
        throw e;
      }
    }
  }
}
