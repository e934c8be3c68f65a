package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;

/// Recognizes the ordinary pods that a hollow node has started and that run until they are changed.
/// Simulating them again would change nothing. A pod that is not recognized only costs time.
///
/// @param hostAddress the address of the hollow nodes
record SettledPods(String hostAddress) {
  boolean includes(Pod pod) {
    return isStarted(pod) && runsForever(pod);
  }

  private boolean isStarted(Pod pod) {
    return !pod.isBeingDeleted()
        && pod.status().phase().equals(PodPhase.RUNNING)
        && pod.status().hostIP().equals(hostAddress)
        && pod.status().observedGeneration() == pod.metadata().generation()
        && !AllocatedResources.isDeferred(pod)
        && Pods.isReady(pod)
        && pod.status().containerStatuses().size() == pod.spec().containers().size()
        && pod.status().containerStatuses().stream().allMatch(SettledPods::isRunning);
  }

  private static boolean isRunning(ContainerStatus status) {
    return status.state().running().isPresent()
        && status.containerID().startsWith(ContainerSimulation.ID_PREFIX);
  }

  /// Whether the status depends neither on the time nor on other objects, and nothing must be
  /// remembered for the pod.
  private static boolean runsForever(Pod pod) {
    PodSpec spec = pod.spec();
    return spec.restartPolicy().equals("Always")
        && spec.activeDeadlineSeconds().isEmpty()
        && spec.initContainers().isEmpty()
        && spec.ephemeralContainers().isEmpty()
        && spec.readinessGates().isEmpty()
        && !spec.resources().isPresent()
        && new PodRules(pod).areDefaults()
        && spec.containers().stream().allMatch(container -> isPlain(pod, container));
  }

  private static boolean isPlain(Pod pod, Container container) {
    return container.restartPolicy().isEmpty() && !ReferencedObjects.areUsedBy(pod, container);
  }
}
