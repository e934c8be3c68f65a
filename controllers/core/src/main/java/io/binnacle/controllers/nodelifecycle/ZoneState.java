package io.binnacle.controllers.nodelifecycle;

import io.binnacle.views.core.v1.Node;

/// The state of a zone, by how many of its nodes have failed.
enum ZoneState {
  NORMAL,
  PARTIAL_DISRUPTION,
  FULL_DISRUPTION;

  /// With fewer failed nodes than this, a zone is in order whatever its size.
  private static final int MIN_FAILED = 3;

  /// @param threshold the fraction of failed nodes from which on the disruption is partial
  static ZoneState of(int ready, int failed, double threshold) {
    if (ready == 0 && failed > 0) {
      return FULL_DISRUPTION;
    }
    return failed >= MIN_FAILED && (double) failed / (ready + failed) >= threshold
        ? PARTIAL_DISRUPTION
        : NORMAL;
  }

  /// Returns the zone of a node: its region and zone, or an empty text if it has neither.
  static String zoneOf(Node node) {
    String zone =
        label(node, "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone");
    String region =
        label(node, "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region");
    return region.isEmpty() && zone.isEmpty() ? "" : region + "/" + zone;
  }

  private static String label(Node node, String oldName, String name) {

    return node.label(oldName).or(() -> node.label(name)).orElse("");
  }
}
