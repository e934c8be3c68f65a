package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The plugins of one version of kube-scheduler and the extension points that they implement.
final class UpstreamPlugins {
  static final String MULTI_POINT = "multiPoint";

  /// Each line has a plugin and extension points, and may have a [VersionRange].
  private static final String TABLE =
      """
      DefaultBinder bind
      DefaultPreemption preEnqueue postFilter
      DefaultPreemption podGroupPostFilter since=1.37
      DeferredPodScheduling preFilter filter since=1.37
      DeferredPodScheduling permit since=1.37 until=1.37
      DeferredPodScheduling bind since=1.38
      DynamicResources podGroupPostFilter since=1.37
      DynamicResources preEnqueue preFilter filter postFilter reserve preBind
      DynamicResources score since=1.35
      GangScheduling preEnqueue since=1.35
      GangScheduling permit since=1.35 until=1.37
      GangScheduling placementFeasible since=1.38
      ImageLocality score
      InterPodAffinity preFilter filter preScore score
      NodeAffinity preFilter filter preScore score
      NodeDeclaredFeatures preFilter filter since=1.35
      NodeName filter
      NodeName preFilter since=1.37
      NodePorts preFilter filter
      NodeResourcesBalancedAllocation preScore score
      NodeResourcesFit preFilter filter preScore score
      NodeResourcesFit placementScore since=1.36
      NodeUnschedulable filter
      NodeUnschedulable preFilter since=1.37
      NodeVolumeLimits preFilter filter
      PodGroupPodsCount placementScore since=1.36
      PodTopologySpread preFilter filter preScore score
      PrioritySort queueSort
      SchedulingGates preEnqueue
      TaintToleration filter preScore score
      TaintToleration preFilter since=1.37
      TopologyPlacementGenerator placementGenerate since=1.36
      VolumeBinding preFilter filter preScore score reserve preBind
      VolumeRestrictions preFilter filter
      VolumeZone preFilter filter
      """;

  private final Map<String, List<String>> points = new HashMap<>();

  UpstreamPlugins(KubernetesVersion version) {
    for (String line : TABLE.lines().filter(row -> VersionRange.includes(row, version)).toList()) {
      List<String> words = List.of(VersionRange.without(line).split(" ", -1));
      points
          .computeIfAbsent(words.getFirst(), _ -> new ArrayList<>())
          .addAll(words.subList(1, words.size()));
    }
  }

  /// Returns the fields of a profile's `plugins`. No plugin implements `postBind`, and none
  /// `permit` in 1.34 and 1.38.
  Stream<String> extensionPoints() {
    return Stream.concat(
            Stream.of(MULTI_POINT, "permit", "postBind"),
            points.values().stream().flatMap(List::stream))
        .distinct();
  }

  boolean exists(String plugin) {
    return points.containsKey(plugin);
  }

  boolean implementsPoint(String plugin, String point) {
    return point.equals(MULTI_POINT) || points.getOrDefault(plugin, List.of()).contains(point);
  }
}
