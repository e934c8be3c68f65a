package io.binnacle.controllers.endpointslice;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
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
    static Contribution of(Optional<ObjectValue> node) {
      return node.filter(ZoneShares::isCounted)
          .map(counted -> new Contribution(/* isCounted= */ true, zoneOf(counted), cpuOf(counted)))
          .orElseGet(() -> new Contribution(/* isCounted= */ false, Optional.empty(), 0));
    }
  }

  static ZoneShares of(List<ObjectValue> nodes) {
    Map<String, Double> cpus = new TreeMap<>();
    for (ObjectValue node : nodes) {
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

  private static boolean isCounted(ObjectValue node) {
    return Nodes.isReady(node) && CONTROL_PLANE.stream().noneMatch(ObjectMeta.labels(node)::has);
  }

  /// Returns the zone of a node.
  static Optional<String> zoneOf(ObjectValue node) {
    return ObjectMeta.labels(node).text(ZONE).filter(zone -> !zone.isEmpty());
  }

  private static double cpuOf(ObjectValue node) {
    return node.text("status", "allocatable", "cpu")
        .flatMap(Quantity::parse)
        .map(Quantity::amount)
        .map(BigDecimal::doubleValue)
        .orElse(0.0);
  }
}
