package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Excludes nodes without enough free resources, and scores the others by how much is in use.
///
/// @param score how the score depends on the resources in use
/// @param ignored extended resources, or their domains, that this plugin does not check
/// @param hasDeviceClass whether a DeviceClass provides an extended resource. DynamicResources
///   checks such a resource on nodes that do not advertise it.
/// @param devices counts the devices of such a resource for the score
public record NodeResourcesFit(
    ResourceScore score,
    Set<String> ignored,
    Predicate<String> hasDeviceClass,
    Supplier<DeviceCounter> devices)
    implements SchedulingPlugin {

  @Override
  public String name() {
    return "NodeResourcesFit";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    Resources requests = checkedRequests(pod);
    return PreFilterResult.filter(node -> check(requests, node));
  }

  /// Returns the requests without the ignored resources.
  private Resources checkedRequests(PodInfo pod) {
    if (ignored.isEmpty() || pod.requests().others().isEmpty()) {
      return pod.requests();
    }
    Map<String, Long> others = new HashMap<>(pod.requests().others());
    others.keySet().removeIf(this::isIgnored);
    return pod.requests().withOthers(others);
  }

  /// Only extended resources can be ignored, and not, for example, huge pages.
  private boolean isIgnored(String name) {
    return name.contains("/")
        && !name.contains("kubernetes.io/")
        && (ignored.contains(name) || ignored.contains(name.split("/", 2)[0]));
  }

  private Optional<Rejection> check(Resources requests, NodeInfo node) {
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
    return fits ? Optional.empty() : rejection(requests, node);
  }

  private static boolean isFree(long request, long allocatable, long requested) {
    return request == 0 || request <= allocatable - requested;
  }

  /// Returns all reasons why the pod does not fit on the node; empty if it fits.
  private Optional<Rejection> rejection(Resources requests, NodeInfo node) {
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
          && (allocatable > 0 || !hasDeviceClass.test(name))) {
        reasons.add("Insufficient " + name);
        isUnresolvable |= request > allocatable;
      }
    }
    return reasons.isEmpty()
        ? Optional.empty()
        : Optional.of(new Rejection(reasons, isUnresolvable));
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, List<NodeInfo> nodes, Cluster cluster) {
    DeviceCounter counter = pod.requests().others().isEmpty() ? DeviceCounter.NONE : devices.get();
    return Optional.of(node -> score.score(pod, node, counter));
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) ->
          after.filter(node -> fitsEmpty(pod, node)).isPresent()
              && (before.isEmpty()
                  || hasMore(pod.requests(), before.get(), after.get())
                  || movesToDeviceClass(pod.requests(), before.get(), after.get()));
      case ClusterChange.OfPod changed ->
          changed.isRemoval()
              || changed.isOf(pod)
              || changed
                  .before()
                  .filter(old -> frees(pod.requests(), old, changed.after().orElseThrow()))
                  .isPresent();
      case ClusterChange.OfObject(var resource, var _, var _) ->
          resource.resource().equals("deviceclasses")
              && pod.requests().others().keySet().stream().anyMatch(hasDeviceClass);
    };
  }

  private boolean fitsEmpty(PodInfo pod, ParsedNode node) {
    return check(checkedRequests(pod), NodeInfo.of(node, List.of())).isEmpty();
  }

  /// Whether a node has more than before of a resource that is requested.
  private static boolean hasMore(Resources requests, ParsedNode before, ParsedNode after) {
    return after.maxPods() > before.maxPods()
        || isAnyLess(requests, before.allocatable(), after.allocatable());
  }

  /// Whether a node stops advertising a requested resource, so that a DeviceClass now provides it.
  private boolean movesToDeviceClass(Resources requests, ParsedNode before, ParsedNode after) {
    return requests.others().keySet().stream()
        .filter(name -> before.allocatable().get(name) > 0 && after.allocatable().get(name) == 0)
        .anyMatch(hasDeviceClass);
  }

  /// Whether a pod requests less than before of a resource that is requested.
  private static boolean frees(Resources requests, PodInfo before, PodInfo after) {
    return isAnyLess(requests, after.requests(), before.requests());
  }

  private static boolean isAnyLess(Resources requests, Resources less, Resources more) {
    return (requests.milliCpu() > 0 && less.milliCpu() < more.milliCpu())
        || (requests.memory() > 0 && less.memory() < more.memory())
        || (requests.ephemeralStorage() > 0 && less.ephemeralStorage() < more.ephemeralStorage())
        || requests.others().entrySet().stream()
            .filter(other -> other.getValue() > 0)
            .map(Map.Entry::getKey)
            .anyMatch(name -> less.get(name) < more.get(name));
  }
}
