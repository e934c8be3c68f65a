package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Excludes nodes without enough free resources.
///
/// @param ofDeviceClasses the requested resources that are not checked on nodes that do not
///   advertise them
record FreeResourcesFilter(Resources requests, Set<String> ofDeviceClasses)
    implements NodeFilter.Local {
  @Override
  public Optional<Rejection> check(NodeInfo node) {
    Resources allocatable = node.node().allocatable();
    Resources requested = node.requested();
    boolean fits =
        node.pods().size() < node.node().maxPods()
            && isFree(requests.milliCpu(), allocatable.milliCpu(), requested.milliCpu())
            && isFree(requests.memory(), allocatable.memory(), requested.memory())
            && isFree(
                requests.ephemeralStorage(),
                allocatable.ephemeralStorage(),
                requested.ephemeralStorage())
            && requests.others().isEmpty();
    return fits ? Optional.empty() : rejection(node);
  }

  private static boolean isFree(long request, long allocatable, long requested) {
    return request == 0 || request <= allocatable - requested;
  }

  /// Returns all reasons why the pod does not fit on the node; empty if it fits.
  private Optional<Rejection> rejection(NodeInfo node) {
    List<String> reasons = new ArrayList<>();
    if (node.pods().size() >= node.node().maxPods()) {
      reasons.add("Too many pods");
    }
    boolean isUnresolvable = false;
    List<String> names =
        new ArrayList<>(List.of(Resources.CPU, Resources.MEMORY, Resources.EPHEMERAL_STORAGE));
    names.addAll(requests.others().keySet());
    for (String name : names) {
      long request = requests.get(name);
      long allocatable = node.node().allocatable().get(name);
      if (!isFree(request, allocatable, node.requested().get(name))
          && (allocatable > 0 || !ofDeviceClasses.contains(name))) {
        reasons.add("Insufficient " + name);
        isUnresolvable |= request > allocatable;
      }
    }
    return reasons.isEmpty()
        ? Optional.empty()
        : Optional.of(new Rejection(reasons, isUnresolvable));
  }
}
