package io.binnacle.controllers.resourceclaim;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.pod.PodResourceClaim;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Removes the reservations of pods that have ended from ResourceClaims, frees the devices after
/// the last one, and deletes claims that were created for such a pod.
final class ResourceClaimRelease {
  private static final GroupVersionResource CLAIMS = ResourceClaimController.CLAIMS;

  private final Informer pods;

  ResourceClaimRelease(Informer pods) {
    this.pods = pods;
  }

  void reconcile(ObjectValue claim, ControllerClient client) throws SpiException {
    List<ObjectValue> reservations = claim.objects("status", "reservedFor");
    List<Value> remaining = new ArrayList<>();
    for (ObjectValue reservation : reservations) {
      if (isNeeded(ObjectMeta.namespace(claim), reservation, client)) {
        remaining.add(reservation);
      }
    }
    boolean isFreed = remaining.size() < reservations.size();
    if (isFreed || (remaining.isEmpty() && ObjectMeta.isBeingDeleted(claim))) {
      saveReservations(claim, remaining, client);
    }
    if (remaining.isEmpty() && !ObjectMeta.isBeingDeleted(claim) && isForEndedPod(claim)) {
      client.delete(CLAIMS, ObjectMeta.key(claim), ObjectValue.empty());
    }
  }

  /// Whether a consumer still needs a claim. This is assumed of consumers that are not pods.
  private boolean isNeeded(String namespace, ObjectValue reservation, ControllerClient client)
      throws SpiException {
    if (!reservation.text("apiGroup").orElse("").isEmpty()
        || !reservation.hasTextAt("pods", "resource")) {
      return true;
    }
    ObjectKey key = new ObjectKey(namespace, reservation.text("name").orElse(""));
    Optional<String> uid = reservation.text("uid");
    Optional<ObjectValue> cached =
        pods.get(key).filter(pod -> uid.equals(Optional.of(ObjectMeta.uid(pod))));
    // A new pod may not have reached the informer yet, which may still have one of the same name.
    Optional<ObjectValue> pod = cached.isPresent() ? cached : client.fetch(Pods.RESOURCE, key, "");
    return pod.filter(found -> uid.equals(Optional.of(ObjectMeta.uid(found))))
        .filter(found -> !PodResourceClaim.isDone(found))
        .isPresent();
  }

  /// Saves the remaining reservations. If there are none, the devices are freed for other claims.
  private static void saveReservations(
      ObjectValue claim, List<Value> remaining, ControllerClient client) throws SpiException {
    boolean isProtected = Finalizers.has(claim, ResourceClaims.FINALIZER);
    ObjectValue changed =
        remaining.isEmpty()
            ? claim.withoutAt("status", "reservedFor")
            : claim.withAt(new ListValue(remaining), "status", "reservedFor");
    if (remaining.isEmpty() && isProtected) {
      changed = changed.withoutAt("status", "allocation");
    }
    ObjectValue saved = changed.equals(claim) ? claim : client.update(CLAIMS, "status", changed);
    if (isProtected && !ResourceClaims.isAllocated(saved)) {
      var _ = client.update(CLAIMS, "", Finalizers.without(saved, ResourceClaims.FINALIZER));
    }
  }

  /// Whether a claim was created for a pod that has ended. The garbage collector deletes the claims
  /// of deleted pods.
  private boolean isForEndedPod(ObjectValue claim) {
    Optional<OwnerReference> owner =
        OwnerReference.controllerOf(claim).filter(found -> found.kind().equals(Pods.KIND));
    return owner
        .flatMap(found -> pods.get(new ObjectKey(ObjectMeta.namespace(claim), found.name())))
        .filter(
            pod -> ObjectMeta.uid(pod).equals(owner.get().uid()) && PodResourceClaim.isDone(pod))
        .isPresent();
  }
}
