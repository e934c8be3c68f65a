package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// Checks whether drivers have prepared the devices of an allocated ResourceClaim, as the
/// `bindingConditions` of the devices require.
///
/// @param timeout how long after the allocation a device may take
record BindingConditions(InstantSource clock, Duration timeout) {

  static boolean areRequiredBy(ObjectValue claim) {
    return ResourceClaims.results(claim).stream()
        .anyMatch(result -> !result.items("bindingConditions").isEmpty());
  }

  static boolean areMet(ObjectValue claim) {
    return ResourceClaims.results(claim).stream()
        .allMatch(
            result ->
                result.texts("bindingConditions").stream()
                    .allMatch(type -> trueCondition(claim, result, type).isPresent()));
  }

  /// Returns why the devices will not become ready; empty if they are ready or still may be.
  Optional<String> failure(ObjectValue claim) {
    for (ObjectValue result : ResourceClaims.results(claim)) {
      for (String type : result.texts("bindingFailureConditions")) {
        Optional<ObjectValue> failed = trueCondition(claim, result, type);
        if (failed.isPresent()) {
          return Optional.of(
              "device binding failed: claim=%s, reason=%s, message=\"%s\""
                  .formatted(
                      ObjectMeta.name(claim),
                      failed.get().text("reason").orElse(""),
                      failed.get().text("message").orElse("")));
        }
      }
    }
    return deadline(claim)
        .filter(deadline -> !deadline.isAfter(clock.instant()))
        .map(_ -> "device binding timeout: claim=" + ObjectMeta.name(claim));
  }

  /// Returns when the wait for the devices ends; empty if they are ready.
  Optional<Instant> deadline(ObjectValue claim) {
    return Timestamps.parse(claim.text("status", "allocation", "allocationTimestamp"))
        .filter(_ -> !areMet(claim))
        .map(allocated -> allocated.plus(timeout));
  }

  private static Optional<ObjectValue> trueCondition(
      ObjectValue claim, ObjectValue result, String type) {
    return claim.objects("status", "devices").stream()
        .filter(status -> ResourcePool.Id.ofResult(status).equals(ResourcePool.Id.ofResult(result)))
        .filter(status -> status.text("device").equals(result.text("device")))
        .flatMap(status -> status.objects("conditions").stream())
        .filter(found -> found.hasTextAt(type, "type") && found.hasTextAt("True", "status"))
        .findFirst();
  }
}
