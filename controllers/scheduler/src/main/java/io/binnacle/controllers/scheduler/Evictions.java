package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.common.ExpectedFailure.CONFLICT;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.client.TypedClient;
import java.util.List;

/// Evicts the victims of preemption: pods with a lower priority than one that waits.
final class Evictions {
  private final PodStatusWriter statuses;
  private final TypedClient client;

  Evictions(PodStatusWriter statuses, TypedClient client) {
    this.statuses = statuses;
    this.client = client;
  }

  /// For whom pods are evicted.
  ///
  /// @param type `pod` or `podgroup`
  /// @param node the nominated node; `cluster` for a group, as in kube-scheduler's Events
  record Preemptor(ResourceObject<?> object, String type, String node, String schedulerName) {}

  void run(Step.Preempt step) throws SpiException, InterruptedException {
    PodInfo pod = step.queued().pod();
    run(
        new Preemptor(pod.object(), "pod", step.node(), pod.schedulerName()),
        step.victims(),
        step.displaced());
  }

  void run(Step.DelayResize step) throws SpiException, InterruptedException {
    PodInfo pod = step.pod();
    run(
        new Preemptor(pod.object(), "pod", pod.node(), pod.schedulerName()),
        step.victims(),
        List.of());
  }

  void run(Step.ReportGroup step) throws SpiException, InterruptedException {
    String schedulerName = step.pods().getFirst().queued().pod().schedulerName();
    run(
        new Preemptor(step.group(), "podgroup", "cluster", schedulerName),
        step.victims(),
        step.displaced());
  }

  /// Deletes the victims gracefully, and clears the nominated node of other pods with a lower
  /// priority.
  private void run(Preemptor preemptor, List<PodInfo> victims, List<PodInfo> displaced)
      throws SpiException, InterruptedException {
    for (PodInfo pod : displaced) {
      statuses.nominate(pod, "", client);
    }
    List<PodInfo> running = victims.stream().filter(victim -> !victim.isBeingDeleted()).toList();
    ConcurrentCalls.forEach(running, victim -> evict(victim, preemptor)).check();
  }

  private void evict(PodInfo victim, Preemptor preemptor) throws SpiException {
    try {
      statuses.markPreempted(victim, preemptor, client);
      if (client.delete(victim.object())) {
        client.untyped().recordEvent(SchedulerEvents.preempted(victim, preemptor));
      }
    } catch (ApiFailure e) {
      // After a conflict, another pod has the name.
      if (!CONFLICT.matches(e)) {
        throw e;
      }
    }
  }
}
