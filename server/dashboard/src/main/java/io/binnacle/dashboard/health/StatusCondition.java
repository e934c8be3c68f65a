package io.binnacle.dashboard.health;

import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// An item of `status.conditions`. Missing fields are empty.
///
/// @param since when the status last changed
/// @param updated when a Deployment last made progress
record StatusCondition(
    String type,
    String status,
    String reason,
    String message,
    Optional<Instant> since,
    Optional<Instant> updated) {

  /// Returns the condition of this type, if it has this status.
  static Optional<StatusCondition> find(ObjectValue object, String type, String status) {
    return find(object, type).filter(condition -> condition.status.equals(status));
  }

  /// Returns the first of these conditions that is true.
  static Optional<StatusCondition> firstTrue(ObjectValue object, String... types) {
    return Stream.of(types).flatMap(type -> find(object, type, "True").stream()).findFirst();
  }

  /// Returns the first true condition whose type matches.
  static Optional<StatusCondition> firstTrue(ObjectValue object, Predicate<String> isType) {
    return object.objects("status", "conditions").stream()
        .filter(condition -> condition.hasTextAt("True", "status"))
        .filter(condition -> condition.text("type").filter(isType).isPresent())
        .findFirst()
        .map(StatusCondition::of);
  }

  /// As [#find], without parsing the condition's times.
  static boolean isTrue(ObjectValue object, String type) {
    return item(object, type)
        .filter(condition -> condition.hasTextAt("True", "status"))
        .isPresent();
  }

  private static Optional<ObjectValue> item(ObjectValue object, String type) {
    return object.objects("status", "conditions").stream()
        .filter(condition -> condition.hasTextAt(type, "type"))
        .findFirst();
  }

  static Optional<StatusCondition> find(ObjectValue object, String type) {
    return item(object, type).map(StatusCondition::of);
  }

  private static StatusCondition of(ObjectValue condition) {
    return new StatusCondition(
        condition.text("type").orElse(""),
        condition.text("status").orElse(""),
        condition.text("reason").orElse(""),
        condition.text("message").orElse(""),
        Timestamps.at(condition, "lastTransitionTime"),
        Timestamps.at(condition, "lastUpdateTime"));
  }

  String reasonOr(String fallback) {
    return reason.isEmpty() ? fallback : reason;
  }
}
