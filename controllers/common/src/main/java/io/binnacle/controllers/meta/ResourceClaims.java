package io.binnacle.controllers.meta;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Reads and changes the allocation and the reservations of a ResourceClaim.
public final class ResourceClaims {
  /// The scheduler sets this finalizer before it allocates devices.
  public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

  /// The number of pods that can use a claim together.
  private static final int MAX_CONSUMERS = 256;

  private ResourceClaims() {}

  public static boolean isAllocated(ObjectValue claim) {
    return claim.at("status", "allocation").isPresent();
  }

  /// Returns the devices that are allocated to a claim.
  public static List<ObjectValue> results(ObjectValue claim) {
    return claim.objects("status", "allocation", "devices", "results");
  }

  public static boolean isReservedFor(ObjectValue claim, ObjectValue pod) {
    return claim.objects("status", "reservedFor").stream()
        .anyMatch(consumer -> consumer.hasTextAt(ObjectMeta.uid(pod), "uid"));
  }

  /// Whether no further pod can reserve a claim.
  public static boolean isFull(ObjectValue claim) {
    return claim.items("status", "reservedFor").size() >= MAX_CONSUMERS;
  }

  /// Returns a claim with one more reservation.
  public static ObjectValue withReservation(ObjectValue claim, ObjectValue pod) {
    List<Value> consumers = new ArrayList<>(claim.items("status", "reservedFor"));
    consumers.add(
        ObjectValue.builder()
            .put("resource", "pods")
            .put("name", ObjectMeta.name(pod))
            .put("uid", ObjectMeta.uid(pod))
            .build());
    return claim.withAt(new ListValue(consumers), "status", "reservedFor");
  }
}
