package io.binnacle.controllers.scheduler.devices;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.resource.v1.DeviceClassSpec;
import java.util.HashMap;
import java.util.Map;

/// Checks devices against the selectors of requests and of their DeviceClasses during one attempt
/// to schedule a pod. Remembers the results, which a search needs many times. Not thread-safe.
final class DeviceMatcher {
  private final DeviceInformers objects;
  private final DeviceSelectorEvaluator selectors;
  private final Map<Match, Boolean> results = new HashMap<>();

  /// @param className part of the key since requests for extended resources differ between nodes
  private record Match(
      ObjectKey claim, String request, String className, ResourcePool.Id pool, String device) {}

  DeviceMatcher(DeviceInformers objects, DeviceSelectorEvaluator selectors) {
    this.objects = objects;
    this.selectors = selectors;
  }

  /// @throws SchedulingException if a selector cannot be evaluated
  boolean matches(DeviceRequest request, Device device) {
    return results.computeIfAbsent(
        new Match(
            request.claim(), request.name(), request.className(), device.pool(), device.name()),
        _ ->
            selectors.select("class " + request.className(), classSpec(request).selectors(), device)
                && selectors.select(
                    "claim " + request.claim(), request.spec().selectors(), device));
  }

  /// Returns the `spec` of the DeviceClass of a request.
  DeviceClassSpec classSpec(DeviceRequest request) {
    return objects
        .deviceClass(request.className())
        .orElseThrow(
            () -> request.failure("could not retrieve device class " + request.className()))
        .spec();
  }
}
