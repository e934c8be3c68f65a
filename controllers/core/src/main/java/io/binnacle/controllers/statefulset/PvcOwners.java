package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.views.ListView;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The owners of a pod's claim, by which garbage collection deletes it as
/// `spec.persistentVolumeClaimRetentionPolicy` says: with the StatefulSet, with a surplus pod, or
/// never.
record PvcOwners(StatefulSetRules rules, Pod pod, int ordinal) {

  /// Returns a claim with its owners; the claim itself if it has them.
  PersistentVolumeClaim applyTo(PersistentVolumeClaim claim) {
    ListView<OwnerReference> existing = claim.metadata().ownerReferences();
    // An earlier object with the same name owns the claim: garbage collection decides what happens
    // to it.
    if (existing.anyMatch(owner -> isStale(owner, rules.set()) || isStale(owner, pod))) {
      return claim;
    }
    List<OwnerReference> expected = new ArrayList<>(existing.filter(owner -> !isSetOrPod(owner)));
    if (!hasOtherController(claim)) {
      owner().ifPresent(expected::add);
    }
    return HashTables.setOf(expected).equals(HashTables.setOf(existing))
        ? claim
        : claim.withMetadata(metadata -> metadata.withOwnerReferences(expected));
  }

  private Optional<OwnerReference> owner() {
    boolean isSurplus = !rules.contains(ordinal);
    if (isSurplus && rules.deletesClaimsOfSurplusPods()) {
      return Optional.of(pod.asControllerRef());
    }
    return rules.deletesClaimsWithSet()
        ? Optional.of(rules.set().asControllerRef())
        : Optional.empty();
  }

  /// Whether something else controls a claim that the StatefulSet should delete.
  boolean hasOtherController(PersistentVolumeClaim claim) {
    return (rules.deletesClaimsWithSet() || rules.deletesClaimsOfSurplusPods())
        && claim.controllerRef().filter(owner -> !isSetOrPod(owner)).isPresent();
  }

  private boolean isSetOrPod(OwnerReference owner) {
    return owner.uid().equals(rules.set().uid()) || owner.uid().equals(pod.uid());
  }

  /// Whether a claim belongs to an earlier pod with the same name, with which it will be deleted.
  static boolean belongsToEarlierPod(PersistentVolumeClaim claim, Pod pod) {
    return claim.metadata().ownerReferences().anyMatch(owner -> refersToNameOf(owner, pod));
  }

  private static boolean isStale(OwnerReference owner, ResourceObject<?> object) {
    return refersToNameOf(owner, object) && !owner.uid().equals(object.uid());
  }

  private static boolean refersToNameOf(OwnerReference owner, ResourceObject<?> object) {
    return owner.name().equals(object.name())
        && GroupVersionKind.of(owner.apiVersion(), owner.kind())
            .equals(object.resourceType().kind());
  }
}
