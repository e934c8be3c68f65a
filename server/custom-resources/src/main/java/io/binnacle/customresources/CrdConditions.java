package io.binnacle.customresources;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads and sets the conditions of CustomResourceDefinitions, as upstream's package `apihelpers`.
/// Pure.
final class CrdConditions {
  static final String ESTABLISHED = "Established";
  static final String NAMES_ACCEPTED = "NamesAccepted";
  static final String NON_STRUCTURAL_SCHEMA = "NonStructuralSchema";
  static final String TERMINATING = "Terminating";
  static final String API_APPROVAL = "KubernetesAPIApprovalPolicyConformant";
  static final String TRUE = "True";
  static final String FALSE = "False";
  static final String UNKNOWN = "Unknown";

  private CrdConditions() {}

  /// A condition without its `lastTransitionTime`.
  record Condition(String type, String status, String reason, String message) {
    /// Returns whether the definition has this condition, with the same status, reason and message.
    boolean isSetOn(ObjectValue definition) {
      return find(definition, type)
          .filter(
              known ->
                  known.text("status").orElse("").equals(status)
                      && known.text("reason").orElse("").equals(reason)
                      && known.text("message").orElse("").equals(message))
          .isPresent();
    }

    private ObjectValue toValue(String transitionTime) {
      return ObjectValue.builder()
          .put("type", type)
          .put("status", status)
          .put("lastTransitionTime", transitionTime)
          .put("reason", reason)
          .put("message", message)
          .build();
    }
  }

  static Optional<ObjectValue> find(ObjectValue definition, String type) {
    for (Value value : definition.items("status", "conditions")) {
      if (value instanceof ObjectValue condition
          && condition.text("type").orElse("").equals(type)) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }

  static boolean isTrue(ObjectValue definition, String type) {
    return find(definition, type).flatMap(c -> c.text("status")).orElse("").equals(TRUE);
  }

  /// Returns the definition with a condition. `lastTransitionTime` changes only with the status of
  /// the condition.
  static ObjectValue with(ObjectValue definition, Condition condition, Instant now) {
    List<Value> conditions = new ArrayList<>();
    boolean found = false;
    for (Value value : definition.items("status", "conditions")) {
      if (value instanceof ObjectValue known
          && known.text("type").orElse("").equals(condition.type())) {
        boolean sameStatus = known.text("status").orElse("").equals(condition.status());
        String time = known.text("lastTransitionTime").orElse("");
        conditions.add(condition.toValue(sameStatus && !time.isEmpty() ? time : now.toString()));
        found = true;
      } else {
        conditions.add(value);
      }
    }
    if (!found) {
      conditions.add(condition.toValue(now.toString()));
    }
    return definition.withAt(new ListValue(conditions), "status", "conditions");
  }

  /// Returns the definition without a condition.
  static ObjectValue without(ObjectValue definition, String type) {
    List<Value> remaining =
        definition.items("status", "conditions").stream()
            .filter(
                value ->
                    !(value instanceof ObjectValue condition
                        && condition.text("type").orElse("").equals(type)))
            .toList();
    return definition.withAt(new ListValue(remaining), "status", "conditions");
  }
}
