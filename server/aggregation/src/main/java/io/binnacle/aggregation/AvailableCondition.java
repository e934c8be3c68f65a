package io.binnacle.aggregation;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.Optional;

/// The condition `Available` of an APIService.
///
/// @param status `True`, `False` or `Unknown`
record AvailableCondition(String status, String reason, String message) {
  static final AvailableCondition PASSED =
      new AvailableCondition("True", "Passed", "all checks passed");

  /// The condition of an APIService whose API this server serves.
  static final AvailableCondition LOCAL =
      new AvailableCondition("True", "Local", "Local APIServices are always available");

  private static final String TYPE = "Available";

  static AvailableCondition unavailable(String reason, String message) {
    return new AvailableCondition("False", reason, message);
  }

  static AvailableCondition unknown(String reason, String message) {
    return new AvailableCondition("Unknown", reason, message);
  }

  /// Returns the condition that an APIService has.
  static Optional<AvailableCondition> of(ObjectValue apiService) {
    return Conditions.find(AnyObject.of(apiService), TYPE)
        .map(found -> new AvailableCondition(found.status(), found.reason(), found.message()));
  }

  boolean isTrue() {
    return status.equals("True");
  }

  /// Returns the APIService with this condition. Its `lastTransitionTime` changes only with its
  /// status.
  ObjectValue setOn(ObjectValue apiService, Instant now) {
    Condition condition = Conditions.of(TYPE, status, reason, message);
    return Conditions.with(AnyObject.of(apiService), condition, now).json();
  }
}
