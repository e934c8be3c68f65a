package io.binnacle.controllers.common.node;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.views.MapView;
import io.binnacle.views.core.v1.ContainerImage;
import io.binnacle.views.core.v1.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A node with those of its fields parsed that decide which pods it can run.
///
/// @param isUnschedulable whether it was cordoned
/// @param allocatable the resources that it has for pods
/// @param maxPods the number of pods that it can run
/// @param images the sizes of the images that it has, by their names
/// @param zone the region and zone, since zones of different regions may have equal names
/// @param hostnameLabel see [#label]
/// @param zoneLabel see [#label]
public record ParsedNode(
    Node object,
    String name,
    MapView<String> labels,
    boolean isUnschedulable,
    List<Taint> taints,
    Resources allocatable,
    long maxPods,
    Map<String, Long> images,
    String zone,
    Optional<String> hostnameLabel,
    Optional<String> zoneLabel) {
  public static final String HOSTNAME_LABEL = "kubernetes.io/hostname";

  private static final String REGION = "topology.kubernetes.io/region";
  private static final String ZONE = "topology.kubernetes.io/zone";

  public static ParsedNode of(Node node) {
    ResourceList allocatable = ResourceList.of(node.status().allocatable());
    Map<String, Long> images = new HashMap<>();
    for (ContainerImage image : node.status().images()) {
      image.names().forEach(name -> images.put(name, image.sizeBytes()));
    }
    return new ParsedNode(
        node,
        node.name(),
        node.labels(),
        node.spec().unschedulable(),
        Taint.of(node.json()),
        Resources.of(allocatable),
        Resources.amount(allocatable, "pods", 0),
        HashTables.copyOf(images),
        node.label(REGION).orElse("") + "/" + node.label(ZONE).orElse(""),
        node.label(HOSTNAME_LABEL),
        node.label(ZONE));
  }

  /// Returns the value of a label. The two by which pods are spread by default are read from
  /// hundreds of nodes for each pod, so they need no search.
  public Optional<String> label(String key) {
    return switch (key) {
      case HOSTNAME_LABEL -> hostnameLabel;
      case ZONE -> zoneLabel;
      default -> labels.find(key);
    };
  }
}
