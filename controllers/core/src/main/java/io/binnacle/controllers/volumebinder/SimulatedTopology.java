package io.binnacle.controllers.volumebinder;

import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.storage.v1.CSINodeDriver;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Chooses the nodes that can use a simulated volume, as its real provisioner would.
record SimulatedTopology(StorageObjects objects) {
  private static final String HOST_NAME = "kubernetes.io/hostname";
  private static final String ZONE = "topology.kubernetes.io/zone";

  /// Returns what a node must have besides being hollow.
  ///
  /// @param selected the node that the scheduler has chosen for the claim's first Pod
  List<NodeSelectorRequirement> of(
      PersistentVolumeClaim claim,
      StorageClass storageClass,
      String driver,
      Optional<Node> selected) {
    if (driver.equals(SimulatedVolumes.PROVISIONER)) {
      return selected.map(SimulatedTopology::onlyOn).orElse(List.of());
    }
    Optional<Node> node = selected.or(() -> anyAllowedNode(claim, storageClass));
    if (node.isEmpty()) {
      return List.of();
    }
    Optional<CSINodeDriver> registered = objects.driverOn(node.get().name(), driver);
    if (registered.isPresent()) {
      return sameLabels(node.get(), registered.get().topologyKeys());
    }
    // A provisioner without a CSI driver that waits for a node, such as local-path, uses its disk.
    boolean isLocal = objects.hasCsiNodes() || node.get().label(ZONE).isEmpty();
    if (isLocal) {
      return selected.map(SimulatedTopology::onlyOn).orElse(List.of());
    }
    return sameLabels(node.get(), List.of(ZONE));
  }

  private static List<NodeSelectorRequirement> onlyOn(Node node) {
    return List.of(
        SimulatedVolumes.requirement(HOST_NAME, node.label(HOST_NAME).orElse(node.name())));
  }

  private static List<NodeSelectorRequirement> sameLabels(Node node, List<String> keys) {
    return keys.stream()
        .flatMap(
            key -> node.label(key).map(value -> SimulatedVolumes.requirement(key, value)).stream())
        .toList();
  }

  /// The choice depends on the claim's name, so that the volumes of a StatefulSet are spread.
  private Optional<Node> anyAllowedNode(PersistentVolumeClaim claim, StorageClass storageClass) {
    List<Node> allowed =
        objects.nodes().stream()
            .filter(node -> HollowNodes.isHollow(node.json()) && allows(storageClass, node))
            .sorted(Comparator.comparing(Node::name))
            .toList();
    return allowed.isEmpty()
        ? Optional.empty()
        : Optional.of(allowed.get(Math.floorMod(claim.name().hashCode(), allowed.size())));
  }

  private static boolean allows(StorageClass storageClass, Node node) {
    return storageClass.allowedTopologies().isEmpty()
        || storageClass
            .allowedTopologies()
            .anyMatch(
                term ->
                    term.matchLabelExpressions().stream()
                        .allMatch(
                            each ->
                                node.label(each.key())
                                    .filter(each.values()::contains)
                                    .isPresent()));
  }
}
