package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Excludes nodes without enough free resources, and scores the others by how much is in use.
public final class NodeResourcesFit implements SchedulingPlugin {
  private final ResourceScore score;
  private final Set<String> ignored;
  private final Predicate<String> hasDeviceClass;
  private final Supplier<DeviceCounter> devices;

  /// @param score how the score depends on the resources in use
  /// @param ignored extended resources, or their domains, that this plugin does not check
  /// @param hasDeviceClass whether a DeviceClass provides an extended resource. DynamicResources
  ///   checks such a resource on nodes that do not advertise it.
  /// @param devices counts the devices of such a resource for the score
  public NodeResourcesFit(
      ResourceScore score,
      Set<String> ignored,
      Predicate<String> hasDeviceClass,
      Supplier<DeviceCounter> devices) {
    this.score = score;
    this.ignored = ignored;
    this.hasDeviceClass = hasDeviceClass;
    this.devices = devices;
  }

  @Override
  public String name() {
    return "NodeResourcesFit";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    return PreFilterResult.filter(filter(pod));
  }

  private FreeResourcesFilter filter(PodInfo pod) {
    Resources requests = checkedRequests(pod);
    Set<String> ofDeviceClasses = new HashSet<>(requests.others().keySet());
    ofDeviceClasses.removeIf(hasDeviceClass.negate());
    return new FreeResourcesFilter(requests, ofDeviceClasses);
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

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    if (!score.mayCountDevices(pod.requests())) {
      return Optional.of(new Usage(score, pod.requests(), pod.nonZeroRequests()));
    }
    DeviceCounter counter = devices.get();
    return Optional.of(node -> score.score(pod.requests(), pod.nonZeroRequests(), node, counter));
  }

  private record Usage(ResourceScore strategy, Resources requests, Resources nonZeroRequests)
      implements NodeScorer.Local {
    @Override
    public long score(NodeInfo node) {
      return strategy.score(requests, nonZeroRequests, node, DeviceCounter.NONE);
    }
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      // The pod must then preempt on another node.
      case ClusterChange.OfNode(var before, var after)
          when after.filter(node -> isNominatedAndTooSmall(pod, node)).isPresent() ->
          before.filter(node -> fitsEmpty(pod, node)).isPresent();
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

  private boolean isNominatedAndTooSmall(PodInfo pod, ParsedNode node) {
    return !pod.nominatedNode().isEmpty()
        && node.name().equals(pod.nominatedNode())
        && !fitsEmpty(pod, node);
  }

  private boolean fitsEmpty(PodInfo pod, ParsedNode node) {
    return filter(pod).check(NodeInfo.of(node, List.of())).isEmpty();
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
