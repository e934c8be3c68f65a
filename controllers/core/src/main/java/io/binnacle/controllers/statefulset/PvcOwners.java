package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The owners of a pod's claim, by which garbage collection deletes it as
/// `spec.persistentVolumeClaimRetentionPolicy` says: with the StatefulSet, with a surplus pod, or
/// never.
record PvcOwners(StatefulSetSpec spec, ObjectValue pod, int ordinal) {

  /// Returns a claim with its owners; the claim itself if it has them.
  ObjectValue applyTo(ObjectValue claim) {
    List<OwnerReference> existing = OwnerReference.of(claim);
    // An earlier object with the same name owns the claim: garbage collection decides what happens
    // to it.
    if (isStale(existing, StatefulSetController.KIND, spec.set())
        || isStale(existing, Pods.KIND, pod)) {
      return claim;
    }
    List<OwnerReference> owners = hasOtherController(claim) ? List.of() : owners();
    Set<OwnerReference> expected = new HashSet<>(owners);
    existing.stream().filter(owner -> !isSetOrPod(owner)).forEach(expected::add);
    if (expected.equals(Set.copyOf(existing))) {
      return claim;
    }
    List<Value> references = new ArrayList<>();
    claim.objects("metadata", "ownerReferences").stream()
        .filter(reference -> !isSetOrPod(reference.text("uid").orElse("")))
        .forEach(references::add);
    owners.forEach(owner -> references.add(owner.toValue()));
    return claim.withAt(new ListValue(references), "metadata", "ownerReferences");
  }

  private List<OwnerReference> owners() {
    boolean isSurplus = !spec.contains(ordinal);
    if (isSurplus && spec.deletesClaimsOfSurplusPods()) {
      return List.of(OwnerReference.controller(Pods.KIND, pod));
    }
    return spec.deletesClaimsWithSet()
        ? List.of(OwnerReference.controller(StatefulSetController.KIND, spec.set()))
        : List.of();
  }

  /// Whether something else controls a claim that the StatefulSet should delete.
  boolean hasOtherController(ObjectValue claim) {
    return (spec.deletesClaimsWithSet() || spec.deletesClaimsOfSurplusPods())
        && OwnerReference.controllerOf(claim).filter(owner -> !isSetOrPod(owner)).isPresent();
  }

  private boolean isSetOrPod(OwnerReference owner) {
    return isSetOrPod(owner.uid());
  }

  private boolean isSetOrPod(String uid) {
    return uid.equals(ObjectMeta.uid(spec.set())) || uid.equals(ObjectMeta.uid(pod));
  }

  /// Whether a claim belongs to an earlier pod with the same name, with which it will be deleted.
  static boolean belongsToEarlierPod(ObjectValue claim, String podName) {
    return OwnerReference.of(claim).stream()
        .anyMatch(owner -> owner.kind().equals(Pods.KIND) && owner.name().equals(podName));
  }

  private static boolean isStale(
      List<OwnerReference> owners, GroupVersionKind kind, ObjectValue object) {
    return owners.stream()
        .anyMatch(
            owner ->
                owner.kind().equals(kind)
                    && owner.name().equals(ObjectMeta.name(object))
                    && !owner.uid().equals(ObjectMeta.uid(object)));
  }
}
