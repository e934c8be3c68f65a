package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.pod.Toleration;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// A request of a ResourceClaim for devices of a class.
///
/// @param name the name in the result of the allocation
/// @param count empty for all devices
/// @param selection the part of the request that has `selectors`
record DeviceRequest(
    String name,
    ObjectValue deviceClass,
    Optional<Long> count,
    ObjectValue selection,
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
    return request.objects("firstAvailable").stream()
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
    boolean wantsAll = request.hasTextAt("All", "allocationMode");
    return Optional.of(
        new DeviceRequest(
            name,
            deviceClass.get(),
            wantsAll ? Optional.empty() : Optional.of(request.integer("count").orElse(1L)),
            request,
            request.objects("tolerations").stream().map(Toleration::parse).toList()));
  }

  boolean selects(Device device, ObjectKey claim, DeviceSelectorEvaluator selectors) {
    ObjectValue classSpec = deviceClass.object("spec").orElse(ObjectValue.empty());
    return selectors.select("class " + ObjectMeta.name(deviceClass), classSpec, device)
        && selectors.select("claim " + claim, selection, device)
        && Toleration.matching(device.taints(), tolerations).isPresent();
  }
}
