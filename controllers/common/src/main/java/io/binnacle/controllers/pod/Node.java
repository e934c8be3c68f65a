package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.value.ObjectValue;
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
public record Node(
    ObjectValue object,
    String name,
    ObjectValue labels,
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

  public static Node of(ObjectValue node) {
    ResourceList allocatable = ResourceList.at(node, "status", "allocatable");
    Map<String, Long> images = new HashMap<>();
    for (ObjectValue image : node.objects("status", "images")) {
      long size = image.integer("sizeBytes").orElse(0L);
      image.texts("names").forEach(name -> images.put(name, size));
    }
    return new Node(
        node,
        ObjectMeta.name(node),
        ObjectMeta.labels(node),
        node.flag("spec", "unschedulable"),
        Taint.of(node),
        Resources.of(allocatable),
        Resources.amount(allocatable, "pods", 0),
        Map.copyOf(images),
        node.text("metadata", "labels", REGION).orElse("")
            + "/"
            + node.text("metadata", "labels", ZONE).orElse(""),
        node.text("metadata", "labels", HOSTNAME_LABEL),
        node.text("metadata", "labels", ZONE));
  }

  /// Returns the value of a label. The two by which pods are spread by default are read from
  /// hundreds of nodes for each pod, so they need no search.
  public Optional<String> label(String key) {
    return switch (key) {
      case HOSTNAME_LABEL -> hostnameLabel;
      case ZONE -> zoneLabel;
      default -> labels.text(key);
    };
  }
}
