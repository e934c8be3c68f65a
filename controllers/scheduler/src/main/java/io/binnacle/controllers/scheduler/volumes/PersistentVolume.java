package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.NodeSelector;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A PersistentVolume, with the rules by which it can be bound to a claim.
record PersistentVolume(ObjectValue object) {
  private static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

  String name() {
    return ObjectMeta.name(object);
  }

  /// Whether the volume can be used on a node.
  boolean isReachableFrom(Node node) {
    return object
        .object("spec", "nodeAffinity", "required")
        .map(NodeSelector::of)
        .filter(selector -> !selector.selects(node))
        .isEmpty();
  }

  /// Whether the `claimRef` of the volume refers to a claim.
  boolean isBoundTo(ObjectValue claim) {
    Optional<ObjectValue> reference = object.object("spec", "claimRef");
    return reference.isPresent()
        && reference.get().hasTextAt(ObjectMeta.name(claim), "name")
        && reference.get().hasTextAt(ObjectMeta.namespace(claim), "namespace")
        && reference
            .get()
            .text("uid")
            .filter(uid -> !uid.isEmpty() && !uid.equals(ObjectMeta.uid(claim)))
            .isEmpty();
  }

  static Quantity size(ObjectValue parent, String... path) {
    return parent.text(path).flatMap(Quantity::parse).orElse(Quantity.ZERO);
  }

  static Quantity requestedSize(ObjectValue claim) {
    return size(claim, "spec", "resources", "requests", "storage");
  }

  private Quantity capacity() {
    return size(object, "spec", "capacity", "storage");
  }

  /// Returns the volume whose `claimRef` refers to the claim, or else the smallest one that the
  /// claim can have on a node. Unlike the volume binder, kube-scheduler looks for both only in the
  /// StorageClass of the claim.
  ///
  /// @param excluded the names of the volumes that are chosen for other claims of the pod
  static Optional<PersistentVolume> match(
      ObjectValue claim, List<PersistentVolume> volumes, Node node, Set<String> excluded) {
    List<PersistentVolume> usable =
        volumes.stream()
            .filter(volume -> !excluded.contains(volume.name()) && volume.suits(claim))
            .toList();
    Optional<PersistentVolume> prebound =
        usable.stream().filter(volume -> volume.isBoundTo(claim)).findFirst();
    return prebound.isPresent()
        ? prebound.filter(volume -> volume.isReachableFrom(node))
        : usable.stream()
            .filter(volume -> volume.isAvailableTo(claim) && volume.isReachableFrom(node))
            .min(Comparator.comparing(PersistentVolume::capacity));
  }

  /// Whether a claim could have the volume on one of the nodes.
  boolean isCandidateFor(ObjectValue claim) {
    return suits(claim) && (isBoundTo(claim) || isAvailableTo(claim));
  }

  private boolean suits(ObjectValue claim) {
    return (!object.object("spec").orElse(ObjectValue.empty()).has("claimRef") || isBoundTo(claim))
        && VolumeObjects.className(object).equals(VolumeObjects.className(claim))
        && capacity().compareTo(requestedSize(claim)) >= 0
        && field("volumeMode", "Filesystem").equals(field(claim, "volumeMode", "Filesystem"))
        && field("volumeAttributesClassName", "")
            .equals(field(claim, "volumeAttributesClassName", ""))
        && !ObjectMeta.isBeingDeleted(object);
  }

  private String field(String name, String defaultValue) {
    return field(object, name, defaultValue);
  }

  private static String field(ObjectValue object, String name, String defaultValue) {
    return object.text("spec", name).orElse(defaultValue);
  }

  private boolean isAvailableTo(ObjectValue claim) {
    Optional<ObjectValue> selector = claim.object("spec", "selector");
    Set<String> modes = new HashSet<>(object.texts("spec", "accessModes"));
    return object.hasTextAt("Available", "status", "phase")
        && (selector.isEmpty() || LabelSelector.of(selector).selects(object))
        && modes.containsAll(claim.texts("spec", "accessModes"));
  }

  /// Returns the volume bound to a claim.
  ObjectValue boundTo(ObjectValue claim) {
    if (isBoundTo(claim) && object.hasTextAt(ObjectMeta.uid(claim), "spec", "claimRef", "uid")) {
      return object;
    }
    ObjectValue reference =
        ObjectValue.builder()
            .put("kind", "PersistentVolumeClaim")
            .put("namespace", ObjectMeta.namespace(claim))
            .put("name", ObjectMeta.name(claim))
            .put("uid", ObjectMeta.uid(claim))
            .put("apiVersion", "v1")
            .put("resourceVersion", claim.text("metadata", "resourceVersion").orElse(""))
            .build();
    ObjectValue bound = object.withAt(reference, "spec", "claimRef");
    return isBoundTo(claim)
        ? bound
        : bound.withAt(Value.of("yes"), "metadata", "annotations", BOUND_BY_CONTROLLER);
  }
}
