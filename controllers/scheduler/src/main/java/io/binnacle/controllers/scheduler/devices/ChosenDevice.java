package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.name.RandomUuids;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A device that the allocator has chosen for a request.
///
/// @param consumed what the request consumes of the device's capacity
record ChosenDevice(DeviceRequest request, Device device, ResourceList consumed) {

  /// Returns the entry for the `results` of an allocation.
  DeviceRequestAllocationResult toResult(RandomGenerator random) {
    var result =
        new DeviceRequestAllocationResult()
            .withRequest(request.name())
            .withDriver(device.pool().driver())
            .withPool(device.pool().name())
            .withDevice(device.name())
            .withAdminAccess(request.hasAdminAccess() ? Optional.of(true) : Optional.empty())
            // The eviction controller reads the tolerations from the result, not from the request.
            .withTolerations(request.spec().tolerations())
            .withBindingConditions(device.spec().bindingConditions())
            .withBindingFailureConditions(device.spec().bindingFailureConditions())
            .withSkipNodeOperations(device.skippedOperations());
    return device.isShareable()
        ? result
            .withShareID(RandomUuids.next(random).toString())
            .withConsumedCapacity(consumed.byName())
        : result;
  }
}
