package io.binnacle.controllers.meta;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `conditions` in the status of objects.
public final class Conditions {
  private Conditions() {}

  /// A condition without its times.
  ///
  /// @param status `True`, `False` or `Unknown`
  /// @param reason empty for none
  /// @param message empty for none
  public record Condition(String type, String status, String reason, String message) {}

  public static Optional<ObjectValue> find(ObjectValue object, String type) {
    return object.objects("status", "conditions").stream()
        .filter(condition -> condition.hasTextAt(type, "type"))
        .findFirst();
  }

  /// Whether an object has a condition with the status `True`.
  public static boolean isTrue(ObjectValue object, String type) {
    return find(object, type)
        .filter(condition -> condition.hasTextAt("True", "status"))
        .isPresent();
  }

  /// Returns the object with a condition. Its `lastTransitionTime` changes only when its status
  /// does.
  public static ObjectValue with(ObjectValue object, Condition condition, Instant now) {
    Optional<ObjectValue> before = find(object, condition.type());
    boolean hasChanged =
        before.filter(previous -> previous.hasTextAt(condition.status(), "status")).isEmpty();
    String transition =
        hasChanged
            ? Timestamps.seconds(now)
            : before
                .flatMap(previous -> previous.text("lastTransitionTime"))
                .orElseGet(() -> Timestamps.seconds(now));
    ObjectValue.Builder value =
        ObjectValue.builder().put("type", condition.type()).put("status", condition.status());
    value.put("lastTransitionTime", transition);
    if (!condition.reason().isEmpty()) {
      value.put("reason", condition.reason());
    }
    if (!condition.message().isEmpty()) {
      value.put("message", condition.message());
    }
    return replace(object, condition.type(), Optional.of(value.build()));
  }

  public static ObjectValue without(ObjectValue object, String type) {
    return find(object, type).isPresent() ? replace(object, type, Optional.empty()) : object;
  }

  private static ObjectValue replace(
      ObjectValue object, String type, Optional<ObjectValue> replacement) {
    List<Value> conditions = new ArrayList<>();
    boolean isReplaced = false;
    for (Value item : object.items("status", "conditions")) {
      boolean isSame = item instanceof ObjectValue condition && condition.hasTextAt(type, "type");
      if (!isSame) {
        conditions.add(item);
      } else if (replacement.isPresent()) {
        conditions.add(replacement.get());
        isReplaced = true;
      }
    }
    if (!isReplaced && replacement.isPresent()) {
      conditions.add(replacement.get());
    }
    return object.withAt(new ListValue(conditions), "status", "conditions");
  }
}
