package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds claims, volumes, StorageClasses, pods and nodes, also by their relations to each other.
final class StorageObjects {
  /// Indexes the unbound claims of all classes. No StorageClass can have this name.
  private static final String ANY_CLASS = "*";

  private static final Function<ObjectValue, List<String>> VOLUME_OF_CLAIM =
      StorageObjects::volumeOfClaim;
  private static final Function<ObjectValue, List<String>> CLASS_OF_UNBOUND_CLAIM =
      StorageObjects::classOfUnboundClaim;
  private static final Function<ObjectValue, List<String>> CLAIM_OF_VOLUME =
      StorageObjects::claimOfVolume;
  private static final Function<ObjectValue, List<String>> CLASS_OF_AVAILABLE_VOLUME =
      StorageObjects::classOfAvailableVolume;
  private static final Comparator<ObjectValue> NEWEST_FIRST =
      Comparator.<ObjectValue, String>comparing(
              object -> object.text("metadata", "creationTimestamp").orElse(""))
          .reversed()
          .thenComparing(ObjectMeta::name);

  private final Informer claims;
  private final Informer volumes;
  private final Informer classes;
  private final Informer pods;
  private final Informer nodes;
  private final Informer.Index claimsByVolume;
  private final Informer.Index unboundClaimsByClass;
  private final Informer.Index volumesByClaim;
  private final Informer.Index availableVolumesByClass;
  private final Informer.Index podsByClaim;

  StorageObjects(PluginContext context) {
    claims = context.informer(StorageFields.CLAIMS);
    volumes = context.informer(StorageFields.VOLUMES);
    classes = context.informer(StorageFields.CLASSES);
    pods = context.informer(Pods.RESOURCE);
    nodes = context.informer(GroupVersionResource.core("nodes"));
    claimsByVolume = claims.index(VOLUME_OF_CLAIM);
    unboundClaimsByClass = claims.index(CLASS_OF_UNBOUND_CLAIM);
    volumesByClaim = volumes.index(CLAIM_OF_VOLUME);
    availableVolumesByClass = volumes.index(CLASS_OF_AVAILABLE_VOLUME);
    podsByClaim = PodClaims.index(pods);
  }

  private static List<String> volumeOfClaim(ObjectValue claim) {
    return List.of(StorageFields.volumeNameOf(claim));
  }

  private static List<String> claimOfVolume(ObjectValue volume) {
    return StorageFields.claimOf(volume).stream().map(ObjectKey::toString).toList();
  }

  private static List<String> classOfUnboundClaim(ObjectValue claim) {
    return StorageFields.hasAnnotation(claim, StorageFields.BIND_COMPLETED)
        ? List.of()
        : Stream.of(StorageFields.classOfClaim(claim), ANY_CLASS).distinct().toList();
  }

  private static List<String> classOfAvailableVolume(ObjectValue volume) {
    return StorageFields.claimOf(volume).isEmpty()
            && StorageFields.phase(volume).equals("Available")
        ? List.of(StorageFields.classOfVolume(volume))
        : List.of();
  }

  Optional<ObjectValue> claim(ObjectKey key) {
    return claims.get(key);
  }

  Optional<ObjectValue> volume(String name) {
    return volumes.get(new ObjectKey("", name));
  }

  Optional<ObjectValue> storageClass(String name) {
    return classes.get(new ObjectKey("", name));
  }

  Optional<ObjectValue> node(String name) {
    return nodes.get(new ObjectKey("", name));
  }

  Optional<ObjectValue> pod(ObjectKey key) {
    return pods.get(key);
  }

  /// Returns the claims that name a volume.
  List<ObjectValue> claimsOnVolume(String name) {
    return claimsByVolume.get(name);
  }

  /// Returns all claims that have never been bound.
  List<ObjectValue> unboundClaims() {
    return unboundClaimsByClass.get(ANY_CLASS);
  }

  /// Returns the claims of a class that have never been bound.
  List<ObjectValue> unboundClaims(String storageClass) {
    return unboundClaimsByClass.get(storageClass);
  }

  /// Returns the volumes that are bound to a claim or reserved for one of its name.
  List<ObjectValue> volumesOfClaim(ObjectKey claim) {
    return volumesByClaim.get(claim.toString());
  }

  /// Returns the volumes of a class that are available.
  List<ObjectValue> availableVolumes(String storageClass) {
    return availableVolumesByClass.get(storageClass);
  }

  /// Returns the pods that use a claim and have not ended.
  List<ObjectValue> podsOnClaim(ObjectKey claim) {
    return podsByClaim.get(claim.toString()).stream().filter(pod -> !Pods.hasEnded(pod)).toList();
  }

  /// Returns the StorageClass for claims that name none: the newest that is marked as default.
  Optional<ObjectValue> defaultClass() {
    return classes.list("").stream().filter(StorageObjects::isDefault).min(NEWEST_FIRST);
  }

  static boolean isDefault(ObjectValue storageClass) {
    Optional<String> yes = Optional.of("true");
    return ObjectMeta.annotation(storageClass, "storageclass.kubernetes.io/is-default-class")
            .equals(yes)
        || ObjectMeta.annotation(storageClass, "storageclass.beta.kubernetes.io/is-default-class")
            .equals(yes);
  }
}
