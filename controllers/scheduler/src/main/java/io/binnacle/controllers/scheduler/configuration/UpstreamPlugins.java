package io.binnacle.controllers.scheduler.configuration;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The plugins of kube-scheduler and the extension points that they implement.
final class UpstreamPlugins {
  static final String MULTI_POINT = "multiPoint";

  /// Each line has a plugin and its extension points.
  private static final String TABLE =
      """
      DefaultBinder bind
      DefaultPreemption preEnqueue postFilter
      DynamicResources preEnqueue preFilter filter postFilter score reserve preBind
      GangScheduling preEnqueue permit
      ImageLocality score
      InterPodAffinity preFilter filter preScore score
      NodeAffinity preFilter filter preScore score
      NodeDeclaredFeatures preFilter filter
      NodeName filter
      NodePorts preFilter filter
      NodeResourcesBalancedAllocation preScore score
      NodeResourcesFit preFilter filter preScore score placementScore
      NodeUnschedulable filter
      NodeVolumeLimits preFilter filter
      PodGroupPodsCount placementScore
      PodTopologySpread preFilter filter preScore score
      PrioritySort queueSort
      SchedulingGates preEnqueue
      TaintToleration filter preScore score
      TopologyPlacementGenerator placementGenerate
      VolumeBinding preFilter filter preScore score reserve preBind
      VolumeRestrictions preFilter filter
      VolumeZone preFilter filter
      """;

  private static final Map<String, List<String>> POINTS =
      TABLE
          .lines()
          .map(line -> List.of(line.split(" ", -1)))
          .collect(Collectors.toUnmodifiableMap(List::getFirst, row -> row.subList(1, row.size())));

  private UpstreamPlugins() {}

  /// Returns the fields of a profile's `plugins`. No plugin implements `postBind`.
  static Stream<String> extensionPoints() {
    return Stream.concat(
            Stream.of(MULTI_POINT, "postBind"), POINTS.values().stream().flatMap(List::stream))
        .distinct();
  }

  static boolean exists(String plugin) {
    return POINTS.containsKey(plugin);
  }

  static boolean implementsPoint(String plugin, String point) {
    return point.equals(MULTI_POINT) || POINTS.getOrDefault(plugin, List.of()).contains(point);
  }
}
