package io.binnacle.apis.core.pod;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Reads and sets conditions of pods. Pure.
final class PodConditions {
  private PodConditions() {}

  /// Whether a condition is `True`.
  static boolean isTrue(ObjectValue pod, String type) {
    return pod.items("status", "conditions").stream()
        .anyMatch(
            value ->
                value instanceof ObjectValue condition
                    && condition.text("type").orElse("").equals(type)
                    && condition.text("status").orElse("").equals("True"));
  }

  /// Sets a condition to `True`, replacing one of the same type. One that is true already keeps its
  /// transition time.
  ///
  /// @param details further fields of the condition, such as `reason` and `message`
  static ObjectValue withTrue(ObjectValue pod, String type, ObjectValue details, Instant now) {
    String since =
        pod.objects("status", "conditions").stream()
            .filter(old -> old.hasTextAt(type, "type") && old.hasTextAt("True", "status"))
            .flatMap(old -> old.text("lastTransitionTime").stream())
            .findFirst()
            .orElseGet(now::toString);
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", type)
            .put("status", "True")
            .put("lastProbeTime", NullValue.NULL)
            .put("lastTransitionTime", since)
            .putAll(details)
            .build();
    List<Value> conditions = new ArrayList<>();
    boolean replaced = false;
    for (Value value : pod.items("status", "conditions")) {
      boolean same = value instanceof ObjectValue o && o.text("type").orElse("").equals(type);
      conditions.add(same ? condition : value);
      replaced |= same;
    }
    if (!replaced) {
      conditions.add(condition);
    }
    return pod.withAt(new ListValue(conditions), "status", "conditions");
  }
}
