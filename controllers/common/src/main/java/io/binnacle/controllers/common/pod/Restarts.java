package io.binnacle.controllers.common.pod;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// Compares pods by how often their containers have restarted.
public final class Restarts {
  /// Sidecars decide only between pods whose other containers have restarted equally often.
  public static final Comparator<Pod> MOST_FIRST =
      Comparator.comparingInt(Restarts::ofContainers)
          .thenComparingInt(Restarts::ofSidecars)
          .reversed();

  private Restarts() {}

  private static int ofContainers(Pod pod) {
    return highest(pod.status().containerStatuses());
  }

  private static int ofSidecars(Pod pod) {
    Set<String> names =
        Pods.containersAndSidecars(pod).stream().map(Container::name).collect(HashTables.toSet());
    return highest(
        pod.status().initContainerStatuses().filter(status -> names.contains(status.name())));
  }

  private static int highest(List<ContainerStatus> statuses) {
    return statuses.stream().mapToInt(ContainerStatus::restartCount).max().orElse(0);
  }
}
