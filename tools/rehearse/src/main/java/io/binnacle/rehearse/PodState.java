package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;

/// What the availability of a workload depends on in one of its Pods.
///
/// @param controller the Pod itself if it has none
/// @param isActive whether it has neither ended nor begun to terminate
/// @param disruption the reason of its condition `DisruptionTarget`; empty without that
record PodState(
    String uid,
    ObjectName controller,
    String node,
    boolean isActive,
    boolean isReady,
    boolean isCrashing,
    String disruption) {

  static PodState of(ObjectValue json) {
    Pod pod = Pod.of(json);
    boolean isActive = Pods.isActive(pod);
    return new PodState(
        pod.uid(),
        Names.controllerOf(json).orElseGet(() -> Names.of("", "Pod", pod.namespace(), pod.name())),
        pod.spec().nodeName(),
        isActive,
        isActive && Pods.isReady(pod),
        pod.status()
            .containerStatuses()
            .anyMatch(status -> status.state().waiting().reason().equals("CrashLoopBackOff")),
        Conditions.find(pod, "DisruptionTarget")
            .filter(condition -> condition.status().equals("True"))
            .map(condition -> condition.reason())
            .orElse(""));
  }

  /// Returns the state of this Pod once it is gone.
  PodState removed() {
    return new PodState(
        uid, controller, node, /* isActive= */ false, /* isReady= */ false, isCrashing, disruption);
  }

  PodState crashing() {
    return new PodState(
        uid, controller, node, isActive, /* isReady= */ false, /* isCrashing= */ true, disruption);
  }
}
