package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.node.NodeMatcher;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.PersistentVolumeClaimSpec;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The rules by which a PersistentVolume can be bound to a claim.
final class VolumeMatching {
  private static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

  private VolumeMatching() {}

  /// Whether a volume can be used on a node. As in Kubernetes, `matchFields` excludes no node.
  static boolean isReachable(PersistentVolume volume, ParsedNode node) {
    NodeSelector required = volume.spec().nodeAffinity().required();
    return !required.isPresent() || NodeMatcher.of(required).selectsByLabels(node);
  }

  /// Whether the `claimRef` of a volume refers to a claim.
  private static boolean isBound(PersistentVolume volume, PersistentVolumeClaim claim) {
    ObjectReference reference = volume.spec().claimRef();
    return reference.isPresent()
        && reference.name().equals(claim.name())
        && reference.namespace().equals(claim.namespace())
        && (reference.uid().isEmpty() || reference.uid().equals(claim.uid()));
  }

  /// Returns the volume whose `claimRef` refers to the claim, or else the smallest one that the
  /// claim can have on a node. Unlike the volume binder, kube-scheduler looks for both only in the
  /// StorageClass of the claim.
  ///
  /// @param excluded the names of the volumes that are chosen for other claims of the pod
  static Optional<PersistentVolume> match(
      PersistentVolumeClaim claim,
      List<PersistentVolume> volumes,
      ParsedNode node,
      Set<String> excluded) {
    List<PersistentVolume> usable =
        volumes.stream()
            .filter(volume -> !excluded.contains(volume.name()) && suits(volume, claim))
            .toList();
    Optional<PersistentVolume> prebound =
        usable.stream().filter(volume -> isBound(volume, claim)).findFirst();
    return prebound.isPresent()
        ? prebound.filter(volume -> isReachable(volume, node))
        : usable.stream()
            .filter(volume -> isAvailable(volume, claim) && isReachable(volume, node))
            .min(Comparator.comparing(VolumeFields::capacity));
  }

  /// Whether a claim could have a volume on one of the nodes.
  static boolean isCandidate(PersistentVolume volume, PersistentVolumeClaim claim) {
    return suits(volume, claim) && (isBound(volume, claim) || isAvailable(volume, claim));
  }

  private static boolean suits(PersistentVolume volume, PersistentVolumeClaim claim) {
    PersistentVolumeSpec offered = volume.spec();
    PersistentVolumeClaimSpec wanted = claim.spec();
    return (!offered.claimRef().isPresent() || isBound(volume, claim))
        && VolumeFields.className(volume).equals(VolumeFields.className(claim))
        && VolumeFields.capacity(volume).compareTo(VolumeFields.requestedSize(claim)) >= 0
        && offered
            .volumeMode()
            .orElse("Filesystem")
            .equals(wanted.volumeMode().orElse("Filesystem"))
        && offered
            .volumeAttributesClassName()
            .orElse("")
            .equals(wanted.volumeAttributesClassName().orElse(""))
        && !volume.isBeingDeleted();
  }

  private static boolean isAvailable(PersistentVolume volume, PersistentVolumeClaim claim) {
    var selector = claim.spec().selector();
    return volume.status().phase().equals("Available")
        && (!selector.isPresent() || Selectors.of(selector).selects(volume.json()))
        && HashTables.setOf(volume.spec().accessModes()).containsAll(claim.spec().accessModes());
  }

  /// Returns a volume bound to a claim.
  static PersistentVolume bind(PersistentVolume volume, PersistentVolumeClaim claim) {
    if (isBound(volume, claim) && volume.spec().claimRef().uid().equals(claim.uid())) {
      return volume;
    }
    ObjectReference reference =
        new ObjectReference()
            .withKind("PersistentVolumeClaim")
            .withNamespace(claim.namespace())
            .withName(claim.name())
            .withUid(claim.uid())
            .withApiVersion("v1")
            .withResourceVersion(claim.metadata().resourceVersion());
    PersistentVolume bound = volume.withSpec(spec -> spec.withClaimRef(reference));
    return isBound(volume, claim) ? bound : bound.withAnnotation(BOUND_BY_CONTROLLER, "yes");
  }
}
