package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.meta.v1.DeleteOptions;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimStatus;
import java.util.List;
import java.util.Optional;

/// Writes the scheduler's changes to ResourceClaims.
final class ResourceClaimWriter {
  /// The limit for updates of a claim that other pods reserve at the same time.
  private static final int MAX_ATTEMPTS = 20;

  private final TypedClient client;

  ResourceClaimWriter(TypedClient client) {
    this.client = client;
  }

  /// An update that is repeated with the current claim after a conflict.
  @FunctionalInterface
  private interface Update {
    ResourceClaim apply(ResourceClaim claim) throws ApiFailure;
  }

  /// Creates a claim under a generated name.
  ResourceClaim create(ResourceClaim claim) throws ApiFailure {
    return client.create(claim.withName(""));
  }

  /// Reserves a claim for a pod, and returns the saved claim.
  ///
  /// @param allocation the new allocation; empty if the claim has one
  ResourceClaim reserve(ResourceClaim claim, Optional<AllocationResult> allocation, PodInfo pod)
      throws ApiFailure {
    return retrying(
        claim,
        allocation,
        latest -> {
          ResourceClaim current = latest;
          if (allocation.isPresent() && !ResourceClaims.isAllocated(current)) {
            if (!current.hasFinalizer(ResourceClaims.FINALIZER)) {
              current = client.update(current.withFinalizer(ResourceClaims.FINALIZER));
            }
            current = current.withStatus(status -> status.withAllocation(allocation.get()));
          }
          if (ResourceClaims.isReservedFor(claim, pod.object())) {
            return current;
          }
          return client.updateStatus(ResourceClaims.withReservation(current, pod.object()));
        });
  }

  /// Removes the reservation for a pod. The claim keeps its devices for the next attempt.
  void unreserve(ResourceClaim claim, PodInfo pod) throws ApiFailure {
    ObjectValue removal =
        ObjectValue.builder().put("$patch", "delete").put("uid", pod.uid()).build();
    ObjectValue change =
        ObjectValue.of("metadata", ObjectValue.of("uid", Value.of(claim.uid())))
            .withAt(ListValue.of(removal), "status", "reservedFor");
    client.patch(claim, "status", Patch.strategicMerge(change));
  }

  /// Frees the devices of a claim. Fails if the claim has changed, since a pod may use it by now.
  void deallocate(ResourceClaim claim) throws ApiFailure {
    client.updateStatus(claim.withStatus(new ResourceClaimStatus()));
  }

  void delete(ResourceClaim claim) throws ApiFailure {
    retrying(
        claim,
        Optional.empty(),
        latest -> client.update(latest.withoutFinalizer(ResourceClaims.FINALIZER)));
    // Unlike the typed client, this fails for a claim that is gone.
    DeleteOptions options =
        new DeleteOptions().withPreconditions(same -> same.withUid(claim.uid()));
    client.untyped().delete(ResourceClaim.TYPE.resource(), claim.key(), options.json());
  }

  /// Runs an update, and repeats it after conflicts while the claim keeps its allocation.
  ///
  /// @param wanted an allocation that the claim may also have, since another pod of the group
  ///   writes it too
  private ResourceClaim retrying(
      ResourceClaim claim, Optional<AllocationResult> wanted, Update update) throws ApiFailure {
    ResourceClaim current = claim;
    for (int attempt = 1; ; attempt++) {
      try {
        return update.apply(current);
      } catch (ApiFailure e) {
        if (e.kind() != ErrorKind.CONFLICT || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        current =
            client
                .fetch(ResourceClaim.TYPE, claim.key())
                .filter(newer -> newer.uid().equals(claim.uid()))
                .filter(newer -> !newer.isBeingDeleted())
                .filter(
                    newer ->
                        newer.status().allocation().equals(claim.status().allocation())
                            || wanted
                                .filter(allocation -> hasDevicesOf(newer, allocation))
                                .isPresent())
                .orElseThrow(() -> e);
      }
    }
  }

  /// The API server may have added defaults to the other fields of the allocation.
  private static boolean hasDevicesOf(ResourceClaim claim, AllocationResult allocation) {
    return devices(claim.status().allocation()).equals(devices(allocation));
  }

  private static List<List<String>> devices(AllocationResult allocation) {
    return allocation.devices().results().stream()
        .map(result -> List.of(result.request(), result.driver(), result.pool(), result.device()))
        .toList();
  }
}
