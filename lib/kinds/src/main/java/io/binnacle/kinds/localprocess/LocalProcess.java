package io.binnacle.kinds.localprocess;

import io.binnacle.views.core.v1.Pod;
import java.util.Optional;
import java.util.stream.Stream;

/// The last reported state of a program that runs in place of a container, in all pods of a
/// workload.
///
/// @param exitCode empty while it runs
public record LocalProcess(String id, ProcessSpec spec, boolean ready, Optional<Integer> exitCode) {
  /// The exit code of a process that has stopped reporting.
  public static final int KILLED = 137;

  private static final String ID_PREFIX = "local://";

  /// Returns the `containerID` in the status of the containers that it replaces.
  public String containerId() {
    return ID_PREFIX + id;
  }

  public static boolean isLocal(String containerId) {
    return containerId.startsWith(ID_PREFIX);
  }

  public boolean isRunning() {
    return exitCode.isEmpty();
  }

  public boolean replaces(Pod pod, String container) {
    return spec.containerIn(pod).filter(own -> own.name().equals(container)).isPresent();
  }

  /// Whether a hollow node reports this process as a running container of a pod.
  public boolean runsIn(Pod pod) {
    return spec.workload().owns(pod)
        && Stream.concat(
                pod.status().containerStatuses().stream(),
                pod.status().initContainerStatuses().stream())
            .anyMatch(
                status ->
                    status.containerID().equals(containerId())
                        && status.state().running().isPresent());
  }
}
