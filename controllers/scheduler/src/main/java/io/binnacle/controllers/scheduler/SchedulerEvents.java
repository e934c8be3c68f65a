package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.EventType;
import java.util.Optional;

/// The Events of kube-scheduler. Each is reported in the name of the profile.
final class SchedulerEvents {
  private SchedulerEvents() {}

  static ActionEvent scheduled(PodInfo pod, String node) {
    return new ActionEvent(
        pod.object().withTypeMeta().json(),
        Optional.empty(),
        EventType.NORMAL,
        "Scheduled",
        "Binding",
        "Successfully assigned " + pod.key() + " to " + node,
        pod.schedulerName());
  }

  static ActionEvent failedScheduling(PodInfo pod, String message) {
    return new ActionEvent(
        pod.object().withTypeMeta().json(),
        Optional.empty(),
        EventType.WARNING,
        "FailedScheduling",
        "Scheduling",
        message,
        pod.schedulerName());
  }

  static ActionEvent preempted(PodInfo victim, Evictions.Preemptor preemptor) {
    return new ActionEvent(
        victim.object().withTypeMeta().json(),
        Optional.of(preemptor.object().withTypeMeta().json()),
        EventType.NORMAL,
        "Preempted",
        "Preempting",
        "Preempted by %s %s on node %s"
            .formatted(preemptor.type(), preemptor.object().uid(), preemptor.node()),
        preemptor.schedulerName());
  }
}
