package io.binnacle.dashboard.health;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// An item of `status.conditions`. Missing fields are empty.
record StatusCondition(String type, String status, String reason, String message) {

  /// Returns the condition of this type, if it has this status.
  static Optional<StatusCondition> find(ObjectValue object, String type, String status) {
    return find(object, type).filter(condition -> condition.status.equals(status));
  }

  static Optional<StatusCondition> find(ObjectValue object, String type) {
    return object.objects("status", "conditions").stream()
        .filter(condition -> condition.hasTextAt(type, "type"))
        .findFirst()
        .map(
            condition ->
                new StatusCondition(
                    type,
                    condition.text("status").orElse(""),
                    condition.text("reason").orElse(""),
                    condition.text("message").orElse("")));
  }

  String reasonOr(String fallback) {
    return reason.isEmpty() ? fallback : reason;
  }
}
