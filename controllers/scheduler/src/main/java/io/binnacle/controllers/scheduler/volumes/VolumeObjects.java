package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The informers of the objects that volumes depend on.
///
/// @param attachments the VolumeAttachments by node
public record VolumeObjects(
    Informer claims,
    Informer volumes,
    Informer classes,
    Informer csiNodes,
    Informer csiDrivers,
    Informer capacities,
    Informer.Index attachments) {
  static final GroupVersionResource CLAIMS = GroupVersionResource.core("persistentvolumeclaims");
  static final GroupVersionResource VOLUMES = GroupVersionResource.core("persistentvolumes");
  static final GroupVersionResource CLASSES = storage("storageclasses");
  static final GroupVersionResource CSI_NODES = storage("csinodes");
  static final GroupVersionResource CSI_DRIVERS = storage("csidrivers");
  static final GroupVersionResource CAPACITIES = storage("csistoragecapacities");
  static final GroupVersionResource ATTACHMENTS = storage("volumeattachments");

  /// The resources whose changes can make pods schedulable that wait because of their volumes.
  public static final List<GroupVersionResource> RESOURCES =
      List.of(CLAIMS, VOLUMES, CLASSES, CSI_NODES, CSI_DRIVERS, CAPACITIES, ATTACHMENTS);

  private static final String WAIT_FOR_FIRST_CONSUMER = "WaitForFirstConsumer";
  private static final Function<ObjectValue, List<String>> NODE = VolumeObjects::nodeOf;

  private static GroupVersionResource storage(String resource) {
    return new GroupVersionResource("storage.k8s.io", "v1", resource);
  }

  private static List<String> nodeOf(ObjectValue attachment) {
    return attachment.text("spec", "nodeName").stream().toList();
  }

  public static VolumeObjects of(PluginContext context) {
    return new VolumeObjects(
        context.informer(CLAIMS),
        context.informer(VOLUMES),
        context.informer(CLASSES),
        context.informer(CSI_NODES),
        context.informer(CSI_DRIVERS),
        context.informer(CAPACITIES),
        context.informer(ATTACHMENTS).index(NODE));
  }

  /// Returns the name of a claim's StorageClass; empty if it has none.
  static String className(ObjectValue claim) {
    return ObjectMeta.annotation(claim, "volume.beta.kubernetes.io/storage-class")
        .or(() -> claim.text("spec", "storageClassName"))
        .orElse("");
  }

  Optional<ObjectValue> classOf(ObjectValue claim) {
    return classes.get(new ObjectKey("", className(claim)));
  }

  /// Returns the PersistentVolume that a claim names; empty if there is none.
  Optional<ObjectValue> volumeOf(ObjectValue claim) {
    return claim.text("spec", "volumeName").flatMap(name -> volumes.get(new ObjectKey("", name)));
  }

  /// Whether a node can use a volume that is bound to a claim.
  boolean isReachable(PersistentVolume volume, Node node) {
    return MigratedTopology.translate(volume, node, csiNodes).isReachableFrom(node);
  }

  /// Whether a claim gets its volume only when a pod needs it.
  boolean waitsForConsumer(ObjectValue claim) {
    return classOf(claim)
        .filter(
            storageClass -> storageClass.hasTextAt(WAIT_FOR_FIRST_CONSUMER, "volumeBindingMode"))
        .isPresent();
  }
}
