package io.binnacle.spi.controller;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads and changes `status.conditions`, which has at most one condition of each type. The methods
/// return changed copies and write nothing. Thread-safe.
///
/// Setting a condition again gives an equal object, so a controller can skip the write:
///
/// ```java
/// ObjectValue ready = Conditions.with(backup, "Ready", true, "Copied", "3 files", clock.instant());
/// if (!ready.equals(backup)) {
///   client.update(BACKUPS, "status", ready);
/// }
/// ```
///
/// The schema of a custom resource must allow all fields of the conditions, or the server drops
/// them and the object never stays equal.
public final class Conditions {
  private static final String TRANSITION_TIME = "lastTransitionTime";

  private Conditions() {}

  public static Optional<ObjectValue> find(ObjectValue object, String type) {
    for (Value item : of(object)) {
      if (hasType(item, type)) {
        return Optional.of((ObjectValue) item);
      }
    }
    return Optional.empty();
  }

  /// Whether an object has a condition with the status `True`.
  public static boolean isTrue(ObjectValue object, String type) {
    return find(object, type).filter(found -> found.hasTextAt("True", "status")).isPresent();
  }

  /// Does what [#with(ObjectValue, ObjectValue, Instant)] does, for a `metav1.Condition` whose
  /// `observedGeneration` is the object's generation, if it has one.
  ///
  /// @param reason a word in CamelCase, for programs
  /// @param message for people; may be empty
  public static ObjectValue with(
      ObjectValue object, String type, boolean isTrue, String reason, String message, Instant now) {
    ObjectValue.Builder condition =
        ObjectValue.builder()
            .put("type", type)
            .put("status", isTrue ? "True" : "False")
            .put("reason", reason)
            .put("message", message);
    object
        .at("metadata", "generation")
        .ifPresent(value -> condition.put("observedGeneration", value));
    return with(object, condition.build(), now);
  }

  /// Returns an object with a condition, in the place of the one of the same type or else at the
  /// end. Its `lastTransitionTime` becomes `now` only if its `status` changes.
  ///
  /// @param condition has a `type` and a `status`, and any other fields of the object's kind
  public static ObjectValue with(ObjectValue object, ObjectValue condition, Instant now) {
    String type = condition.text("type").orElse("");
    Optional<ObjectValue> before = find(object, type);
    String since =
        before
            .filter(old -> old.text("status").equals(condition.text("status")))
            .flatMap(old -> old.text(TRANSITION_TIME))
            .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
    ObjectValue dated = condition.with(TRANSITION_TIME, Value.of(since));
    List<Value> all = new ArrayList<>(of(object));
    if (before.isEmpty()) {
      all.add(dated);
    } else {
      all.replaceAll(item -> hasType(item, type) ? dated : item);
    }
    return withAll(object, all);
  }

  /// Returns an object without a condition; the same object if it has none of the type.
  public static ObjectValue without(ObjectValue object, String type) {
    return find(object, type).isEmpty()
        ? object
        : withAll(object, of(object).stream().filter(item -> !hasType(item, type)).toList());
  }

  private static boolean hasType(Value item, String type) {
    return item instanceof ObjectValue condition && condition.hasTextAt(type, "type");
  }

  private static List<Value> of(ObjectValue object) {
    return object.items("status", "conditions");
  }

  private static ObjectValue withAll(ObjectValue object, List<Value> conditions) {
    return object.withAt(new ListValue(conditions), "status", "conditions");
  }
}
