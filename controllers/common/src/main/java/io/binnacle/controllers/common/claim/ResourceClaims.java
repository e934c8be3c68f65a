package io.binnacle.controllers.common.claim;

import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimConsumerReference;
import java.util.List;

/// Reads and changes the allocation and the reservations of a ResourceClaim.
public final class ResourceClaims {
  /// The scheduler sets this finalizer before it allocates devices.
  public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

  /// The number of pods that can use a claim together.
  private static final int MAX_CONSUMERS = 256;

  private ResourceClaims() {}

  public static boolean isAllocated(ResourceClaim claim) {
    return claim.status().allocation().isPresent();
  }

  /// Returns the devices that are allocated to a claim.
  public static List<DeviceRequestAllocationResult> results(ResourceClaim claim) {
    return claim.status().allocation().devices().results();
  }

  public static boolean isReservedFor(ResourceClaim claim, Pod pod) {
    return claim.status().reservedFor().anyMatch(consumer -> consumer.uid().equals(pod.uid()));
  }

  /// Whether no further pod can reserve a claim.
  public static boolean isFull(ResourceClaim claim) {
    return claim.status().reservedFor().size() >= MAX_CONSUMERS;
  }

  /// Returns a claim with one more reservation.
  public static ResourceClaim withReservation(ResourceClaim claim, Pod pod) {
    var consumer =
        new ResourceClaimConsumerReference()
            .withResource("pods")
            .withName(pod.name())
            .withUid(pod.uid());
    return claim.withStatus(status -> status.withReservedFor(status.reservedFor().plus(consumer)));
  }
}
