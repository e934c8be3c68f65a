package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.pod.Toleration;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A request of a ResourceClaim for devices of a class.
///
/// @param name the name in the result of the allocation
/// @param count empty for all devices
/// @param selectors select the devices
record DeviceRequest(
    String name,
    ObjectValue deviceClass,
    Optional<Long> count,
    List<DeviceSelector> selectors,
    List<Toleration> tolerations) {

  /// Returns the alternatives of a request, the preferred one first.
  ///
  /// @param classes the informer of the DeviceClasses
  /// @return an empty list if this scheduler supports none of them
  static List<DeviceRequest> alternatives(ObjectValue request, Informer classes) {
    String name = request.text("name").orElse("");
    Optional<ObjectValue> exactly = request.object("exactly");
    if (exactly.isPresent()) {
      return parse(name, exactly.get(), classes).stream().toList();
    }
    return FieldValues.objects(request, "firstAvailable").stream()
        .flatMap(
            alternative ->
                parse(name + "/" + alternative.text("name").orElse(""), alternative, classes)
                    .stream())
        .toList();
  }

  private static Optional<DeviceRequest> parse(String name, ObjectValue request, Informer classes) {
    Optional<ObjectValue> deviceClass =
        request
            .text("deviceClassName")
            .flatMap(className -> classes.get(new ObjectKey("", className)));
    if (deviceClass.isEmpty() || request.flag("adminAccess") || request.has("capacity")) {
      return Optional.empty();
    }
    List<ObjectValue> expressions =
        new ArrayList<>(FieldValues.objects(deviceClass.get(), "spec", "selectors"));
    expressions.addAll(FieldValues.objects(request, "selectors"));
    List<DeviceSelector> selectors =
        expressions.stream()
            .flatMap(selector -> selector.text("cel", "expression").stream())
            .flatMap(expression -> DeviceSelector.parse(expression).stream())
            .toList();
    boolean wantsAll = request.text("allocationMode").equals(Optional.of("All"));
    return selectors.size() < expressions.size()
        ? Optional.empty()
        : Optional.of(
            new DeviceRequest(
                name,
                deviceClass.get(),
                wantsAll ? Optional.empty() : Optional.of(request.integer("count").orElse(1L)),
                selectors,
                FieldValues.objects(request, "tolerations").stream()
                    .map(Toleration::parse)
                    .toList()));
  }

  boolean selects(Device device) {
    return selectors.stream().allMatch(selector -> selector.selects(device))
        && Toleration.matching(device.taints(), tolerations).isPresent();
  }
}
