package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.name.RandomUuids;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.random.RandomGenerator;

/// A device that the allocator has chosen for a request.
///
/// @param consumed what the request consumes of the device's capacity
record ChosenDevice(DeviceRequest request, Device device, ResourceList consumed) {

  /// Returns the entry for the `results` of an allocation.
  ObjectValue toResult(RandomGenerator random) {
    ObjectValue.Builder result =
        ObjectValue.builder()
            .put("request", request.name())
            .put("driver", device.pool().driver())
            .put("pool", device.pool().name())
            .put("device", device.name());
    if (request.hasAdminAccess()) {
      result.put("adminAccess", true);
    }
    // The eviction controller reads the tolerations from the result, not from the request.
    request.spec().get("tolerations").ifPresent(value -> result.put("tolerations", value));
    for (String field : List.of("bindingConditions", "bindingFailureConditions")) {
      device.spec().get(field).ifPresent(value -> result.put(field, value));
    }
    if (device.isShareable()) {
      result.put("shareID", RandomUuids.next(random).toString());
      if (!consumed.isEmpty()) {
        result.put("consumedCapacity", consumed.toValue());
      }
    }
    return result.build();
  }
}
