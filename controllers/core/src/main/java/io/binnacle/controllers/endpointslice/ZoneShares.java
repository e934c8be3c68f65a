package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The share of each zone in the CPUs of all ready nodes.
///
/// @param byZone numbers that add up to 1; empty if a node reports no CPUs or no zone, or if there
///   is only one zone
record ZoneShares(Map<String, Double> byZone) {
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final List<String> CONTROL_PLANE =
      List.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

  /// The contribution of one node to its zone.
  record Contribution(boolean isCounted, Optional<String> zone, double cpu) {
    static Contribution of(Optional<Node> node) {
      return node.filter(ZoneShares::isCounted)
          .map(counted -> new Contribution(/* isCounted= */ true, zoneOf(counted), cpuOf(counted)))
          .orElseGet(() -> new Contribution(/* isCounted= */ false, Optional.empty(), 0));
    }
  }

  static ZoneShares of(List<Node> nodes) {
    Map<String, Double> cpus = new TreeMap<>();
    for (Node node : nodes) {
      Contribution contribution = Contribution.of(Optional.of(node));
      if (!contribution.isCounted()) {
        continue;
      }
      if (contribution.zone().isEmpty() || contribution.cpu() == 0) {
        return new ZoneShares(Map.of());
      }
      cpus.merge(contribution.zone().get(), contribution.cpu(), Double::sum);
    }
    double total = cpus.values().stream().mapToDouble(Double::doubleValue).sum();
    cpus.replaceAll((_, cpu) -> cpu / total);
    return new ZoneShares(cpus.size() < 2 ? Map.of() : cpus);
  }

  private static boolean isCounted(Node node) {
    return Nodes.isReady(node) && CONTROL_PLANE.stream().noneMatch(node.labels()::containsKey);
  }

  /// Returns the zone of a node.
  static Optional<String> zoneOf(Node node) {
    return node.label(ZONE).filter(zone -> !zone.isEmpty());
  }

  private static double cpuOf(Node node) {
    return node.status().allocatable().getOrDefault("cpu", Quantity.ZERO).amount().doubleValue();
  }
}
