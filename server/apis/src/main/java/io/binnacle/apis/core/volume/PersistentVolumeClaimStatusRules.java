package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.ResourceRules;
import java.math.RoundingMode;
import java.util.List;

/// Validates the status of PersistentVolumeClaims, as `ValidatePersistentVolumeClaimStatusUpdate`
/// of Kubernetes does.
final class PersistentVolumeClaimStatusRules {
  private static final List<String> RESIZE_STATUSES =
      List.of(
          "ControllerResizeInProgress",
          "ControllerResizeInfeasible",
          "NodeResizeInProgress",
          "NodeResizeInfeasible",
          "NodeResizePending");

  private PersistentVolumeClaimStatusRules() {}

  static void check(ValidatedField object) {
    ValidatedField modes = object.field("spec", "accessModes");
    modes.withPath("Spec.accessModes").requireNonEmpty(); // Upstream's spelling.
    ValidatedField capacity = object.field("status", "capacity");
    capacity.keys().forEach(key -> checkNotNegative(capacity.entry(key)));
    ValidatedField statuses = object.field("status", "allocatedResourceStatuses");
    for (String key : statuses.keys()) {
      checkResourceName(statuses, key);
      if (!RESIZE_STATUSES.contains(statuses.entry(key).text())) {
        // Upstream prints the resource as the unsupported value, not its status.
        statuses.report(
            FieldError.notSupported(
                statuses.path(), ValidatedField.jsonText(key), RESIZE_STATUSES));
      }
    }
    ValidatedField allocated = object.field("status", "allocatedResources");
    for (String key : allocated.keys()) {
      if (checkResourceName(allocated, key) && checkNotNegative(allocated.entry(key))) {
        // Like upstream, treats every resource as storage.
        ResourceRules.checkAmount(allocated.entry(key), "storage");
      }
    }
  }

  private static boolean checkResourceName(ValidatedField map, String key) {
    List<String> errors = map.labelKeyErrors(key);
    errors.forEach(error -> map.reportInvalid(error, FieldError.quote(key)));
    if (errors.isEmpty() && ResourceRules.isNative(key) && !key.equals("storage")) {
      map.report(
          FieldError.notSupported(map.path(), ValidatedField.jsonText(key), List.of("storage")));
      return false;
    }
    return errors.isEmpty();
  }

  /// Checks that a quantity is not negative.
  ///
  /// @return whether it is valid
  static boolean checkNotNegative(ValidatedField amount) {
    if (ResourceRules.valueOf(amount).signum() < 0) {
      amount.reportInvalid(
          "must be a valid resource quantity",
          ResourceRules.valueOf(amount).setScale(0, RoundingMode.UP).toBigInteger().toString());
      return false;
    }
    return true;
  }
}
