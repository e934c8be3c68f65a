package io.binnacle.aggregation;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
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
    return find(apiService)
        .map(
            condition ->
                new AvailableCondition(
                    condition.text("status").orElse(""),
                    condition.text("reason").orElse(""),
                    condition.text("message").orElse("")));
  }

  private static Optional<ObjectValue> find(ObjectValue apiService) {
    for (Value value : apiService.items("status", "conditions")) {
      if (value instanceof ObjectValue condition
          && condition.text("type").orElse("").equals(TYPE)) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }

  boolean isTrue() {
    return status.equals("True");
  }

  /// Returns the APIService with this condition. Its `lastTransitionTime` changes only with its
  /// status.
  ObjectValue setOn(ObjectValue apiService, Instant now) {
    Optional<ObjectValue> before = find(apiService);
    Value since =
        before
            .filter(condition -> condition.text("status").orElse("").equals(status))
            .flatMap(condition -> condition.get("lastTransitionTime"))
            .orElse(Value.of(now.truncatedTo(ChronoUnit.SECONDS).toString()));
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", TYPE)
            .put("status", status)
            .put("lastTransitionTime", since)
            .put("reason", reason)
            .put("message", message)
            .build();
    List<Value> conditions = new ArrayList<>(apiService.items("status", "conditions"));
    if (before.isPresent()) {
      conditions.set(conditions.indexOf(before.get()), condition);
    } else {
      conditions.add(condition);
    }
    return apiService.withAt(new ListValue(conditions), "status", "conditions");
  }
}
