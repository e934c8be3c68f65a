package io.binnacle.controllers.scheduler.devices;

import io.binnacle.views.resource.v1.DeviceAttribute;
import java.util.List;
import java.util.Optional;

/// A constraint of a ResourceClaim: its devices must have equal or distinct values of an attribute.
///
/// @param index the position in the claim, which tells apart constraints on different requests
record DeviceConstraint(int index, String attribute, boolean isDistinct) {
  /// @param chosen the devices that the claim has so far
  boolean allows(Device device, List<ChosenDevice> chosen) {
    Optional<DeviceAttribute> value = device.attribute(attribute);
    return value.isPresent()
        && chosen.stream()
            .filter(choice -> choice.request().constraints().contains(this))
            .allMatch(choice -> choice.device().attribute(attribute).equals(value) != isDistinct);
  }
}
