package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.controllers.common.claim.VolumeBindings;
import io.binnacle.controllers.common.node.RealNodes;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.storage.v1.CSINode;
import io.binnacle.views.storage.v1.CSINodeDriver;
import io.binnacle.views.storage.v1.StorageClass;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds claims, volumes, StorageClasses, pods and nodes, also by their relations to each other.
final class StorageObjects {
  /// Indexes the unbound claims of all classes. No StorageClass can have this name.
  private static final String ANY_CLASS = "*";

  private static final Indexer<PersistentVolumeClaim> VOLUME_OF_CLAIM =
      new Indexer<>(PersistentVolumeClaim.TYPE, StorageObjects::volumeOfClaim);
  private static final Indexer<PersistentVolumeClaim> CLASS_OF_UNBOUND_CLAIM =
      new Indexer<>(PersistentVolumeClaim.TYPE, StorageObjects::classOfUnboundClaim);
  private static final Indexer<PersistentVolume> CLAIM_OF_VOLUME =
      new Indexer<>(PersistentVolume.TYPE, StorageObjects::claimOfVolume);
  private static final Indexer<PersistentVolume> CLASS_OF_AVAILABLE_VOLUME =
      new Indexer<>(PersistentVolume.TYPE, StorageObjects::classOfAvailableVolume);
  private static final Comparator<StorageClass> NEWEST_FIRST =
      Comparator.comparing(
              (StorageClass each) -> each.metadata().creationTimestamp().orElse(Instant.MIN))
          .reversed()
          .thenComparing(StorageClass::name);

  private final TypedInformer<PersistentVolumeClaim> claims;
  private final TypedInformer<PersistentVolume> volumes;
  private final TypedInformer<StorageClass> classes;
  private final TypedInformer<Pod> pods;
  private final TypedInformer<Node> nodes;
  private final TypedInformer<CSINode> csiNodes;
  private final RealNodes realNodes;
  private final TypedInformer.Index<PersistentVolumeClaim> claimsByVolume;
  private final TypedInformer.Index<PersistentVolumeClaim> unboundClaimsByClass;
  private final TypedInformer.Index<PersistentVolume> volumesByClaim;
  private final TypedInformer.Index<PersistentVolume> availableVolumesByClass;
  private final TypedInformer.Index<Pod> podsByClaim;

  StorageObjects(PluginContext context) {
    claims = TypedInformer.of(context, PersistentVolumeClaim.TYPE);
    volumes = TypedInformer.of(context, PersistentVolume.TYPE);
    classes = TypedInformer.of(context, StorageClass.TYPE);
    pods = TypedInformer.of(context, Pod.TYPE);
    nodes = TypedInformer.of(context, Node.TYPE);
    csiNodes = TypedInformer.of(context, CSINode.TYPE);
    realNodes = new RealNodes(nodes);
    claimsByVolume = claims.index(VOLUME_OF_CLAIM);
    unboundClaimsByClass = claims.index(CLASS_OF_UNBOUND_CLAIM);
    volumesByClaim = volumes.index(CLAIM_OF_VOLUME);
    availableVolumesByClass = volumes.index(CLASS_OF_AVAILABLE_VOLUME);
    podsByClaim = PodClaims.index(pods);
  }

  private static List<String> volumeOfClaim(PersistentVolumeClaim claim) {
    return List.of(claim.spec().volumeName());
  }

  private static List<String> claimOfVolume(PersistentVolume volume) {
    return VolumeBindings.claimOf(volume).stream().map(ObjectKey::toString).toList();
  }

  private static List<String> classOfUnboundClaim(PersistentVolumeClaim claim) {
    return StorageFields.hasAnnotation(claim, StorageFields.BIND_COMPLETED)
        ? List.of()
        : Stream.of(VolumeFields.className(claim), ANY_CLASS).distinct().toList();
  }

  private static List<String> classOfAvailableVolume(PersistentVolume volume) {
    return VolumeBindings.claimOf(volume).isEmpty() && volume.status().phase().equals("Available")
        ? List.of(VolumeFields.className(volume))
        : List.of();
  }

  Optional<PersistentVolumeClaim> claim(ObjectKey key) {
    return claims.get(key);
  }

  Optional<PersistentVolume> volume(String name) {
    return volumes.get("", name);
  }

  Optional<StorageClass> storageClass(String name) {
    return classes.get("", name);
  }

  Optional<Node> node(String name) {
    return nodes.get("", name);
  }

  List<Node> nodes() {
    return nodes.list();
  }

  boolean hasCsiNodes() {
    return !csiNodes.list().isEmpty();
  }

  Optional<CSINodeDriver> driverOn(String node, String driver) {
    return csiNodes
        .get("", node)
        .flatMap(found -> found.spec().drivers().find(each -> each.name().equals(driver)));
  }

  /// Whether a real node has joined, and no hollow node runs pods alongside it.
  boolean hasOnlyRealNodes() {
    return realNodes.any().isPresent()
        && nodes.list().stream()
            .noneMatch(node -> HollowNodes.isHollow(node.json()) && !HollowNodes.isRetired(node));
  }

  Optional<Pod> pod(ObjectKey key) {
    return pods.get(key);
  }

  /// Returns the claims that name a volume.
  List<PersistentVolumeClaim> claimsOnVolume(String name) {
    return claimsByVolume.get(name);
  }

  /// Returns all claims that have never been bound.
  List<PersistentVolumeClaim> unboundClaims() {
    return unboundClaimsByClass.get(ANY_CLASS);
  }

  /// Returns the claims of a class that have never been bound.
  List<PersistentVolumeClaim> unboundClaims(String storageClass) {
    return unboundClaimsByClass.get(storageClass);
  }

  /// Returns the volumes that are bound to a claim or reserved for one of its name.
  List<PersistentVolume> volumesOfClaim(ObjectKey claim) {
    return volumesByClaim.get(claim.toString());
  }

  /// Returns the volumes of a class that are available.
  List<PersistentVolume> availableVolumes(String storageClass) {
    return availableVolumesByClass.get(storageClass);
  }

  /// Returns the pods that use a claim and have not ended.
  List<Pod> podsOnClaim(ObjectKey claim) {
    return podsByClaim.get(claim.toString()).stream().filter(pod -> !Pods.hasEnded(pod)).toList();
  }

  /// Returns the StorageClass for claims that name none: the newest that is marked as default.
  Optional<StorageClass> defaultClass() {
    return classes.list().stream().filter(StorageClasses::isDefault).min(NEWEST_FIRST);
  }
}
