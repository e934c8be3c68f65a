package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Writes the scheduler's changes to ResourceClaims.
record ResourceClaimWriter(ControllerClient client) {
  private static final GroupVersionResource CLAIMS = DynamicResources.CLAIMS;

  /// The limit for updates of a claim that other pods reserve at the same time.
  private static final int MAX_ATTEMPTS = 20;

  /// An update that is repeated with the current claim after a conflict.
  @FunctionalInterface
  private interface Update {
    ObjectValue apply(ObjectValue claim) throws ApiFailure;
  }

  /// Creates a claim under a generated name.
  ObjectValue create(ObjectValue claim) throws ApiFailure {
    return client.create(CLAIMS, ObjectMeta.namespace(claim), claim.withoutAt("metadata", "name"));
  }

  /// Reserves a claim for a pod, and returns the saved claim.
  ///
  /// @param allocation the new allocation; empty if the claim has one
  ObjectValue reserve(ObjectValue claim, Optional<ObjectValue> allocation, PodInfo pod)
      throws ApiFailure {
    return retrying(
        claim,
        latest -> {
          ObjectValue current = latest;
          if (allocation.isPresent()) {
            if (!Finalizers.has(current, ResourceClaims.FINALIZER)) {
              current =
                  client.update(CLAIMS, "", Finalizers.with(current, ResourceClaims.FINALIZER));
            }
            current = current.withAt(allocation.get(), "status", "allocation");
          }
          if (ResourceClaims.isReservedFor(current, pod.object())) {
            return current;
          }
          return client.update(
              CLAIMS, "status", ResourceClaims.withReservation(current, pod.object()));
        });
  }

  /// Removes the reservation for a pod. The claim keeps its devices for the next attempt.
  void unreserve(ObjectValue claim, PodInfo pod) throws ApiFailure {
    ObjectValue removal =
        ObjectValue.builder().put("$patch", "delete").put("uid", pod.uid()).build();
    ObjectValue change =
        ObjectValue.of("metadata", ObjectValue.of("uid", Value.of(ObjectMeta.uid(claim))))
            .withAt(ListValue.of(removal), "status", "reservedFor");
    var _ = client.patch(CLAIMS, ObjectMeta.key(claim), "status", Patch.strategicMerge(change));
  }

  /// Frees the devices of a claim. Fails if the claim has changed, since a pod may use it by now.
  void deallocate(ObjectValue claim) throws ApiFailure {
    var _ = client.update(CLAIMS, "status", claim.with("status", ObjectValue.empty()));
  }

  void delete(ObjectValue claim) throws ApiFailure {
    var _ =
        retrying(
            claim,
            latest ->
                client.update(CLAIMS, "", Finalizers.without(latest, ResourceClaims.FINALIZER)));
    client.delete(CLAIMS, ObjectMeta.key(claim), ObjectMeta.deleteOptions(claim));
  }

  /// Runs an update, and repeats it after conflicts while the claim keeps its allocation.
  private ObjectValue retrying(ObjectValue claim, Update update) throws ApiFailure {
    ObjectValue current = claim;
    for (int attempt = 1; ; attempt++) {
      try {
        return update.apply(current);
      } catch (ApiFailure e) {
        if (e.kind() != ErrorKind.CONFLICT || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        current =
            client
                .fetch(CLAIMS, ObjectMeta.key(claim), "")
                .filter(newer -> ObjectMeta.uid(newer).equals(ObjectMeta.uid(claim)))
                .filter(newer -> !ObjectMeta.isBeingDeleted(newer))
                .filter(newer -> allocationOf(newer).equals(allocationOf(claim)))
                .orElseThrow(() -> e);
      }
    }
  }

  private static Optional<Value> allocationOf(ObjectValue claim) {
    return claim.at("status", "allocation");
  }
}
