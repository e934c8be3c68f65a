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
        pod.objectWithType(),
        Optional.empty(),
        EventType.NORMAL,
        "Scheduled",
        "Binding",
        "Successfully assigned " + pod.key() + " to " + node,
        pod.schedulerName());
  }

  static ActionEvent failedScheduling(PodInfo pod, String message) {
    return new ActionEvent(
        pod.objectWithType(),
        Optional.empty(),
        EventType.WARNING,
        "FailedScheduling",
        "Scheduling",
        message,
        pod.schedulerName());
  }

  static ActionEvent preempted(PodInfo victim, PodInfo preemptor, String node) {
    return new ActionEvent(
        victim.objectWithType(),
        Optional.of(preemptor.objectWithType()),
        EventType.NORMAL,
        "Preempted",
        "Preempting",
        "Preempted by pod " + preemptor.uid() + " on node " + node,
        preemptor.schedulerName());
  }
}
