package io.binnacle.kinds.meta;

import io.binnacle.views.ApiObject;
import io.binnacle.views.View;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.Optional;

/// Reads and sets the `status.conditions` of objects of any kind. A [Condition] has the fields that
/// all kinds share; for the others, pass its JSON to a view such as `PodCondition`.
public final class Conditions {
  public static final String TRUE = "True";
  public static final String FALSE = "False";
  public static final String UNKNOWN = "Unknown";

  private Conditions() {}

  /// Returns a condition without times.
  ///
  /// @param reason empty for none
  /// @param message empty for none
  public static Condition of(String type, String status, String reason, String message) {
    Condition bare = new Condition().withType(type).withStatus(status);
    Condition explained = reason.isEmpty() ? bare : bare.withReason(reason);
    return message.isEmpty() ? explained : explained.withMessage(message);
  }

  /// Returns a condition whose status is `True` or `False`.
  public static Condition of(String type, boolean isTrue, String reason, String message) {
    return of(type, isTrue ? TRUE : FALSE, reason, message);
  }

  public static Optional<Condition> find(ApiObject<?> object, String type) {
    return io.binnacle.spi.controller.Conditions.find(object.json(), type).map(Condition::of);
  }

  /// Whether an object has a condition with the status `True`.
  public static boolean isTrue(ApiObject<?> object, String type) {
    return io.binnacle.spi.controller.Conditions.isTrue(object.json(), type);
  }

  /// Whether an object has a condition with the same type, status, reason and message.
  public static boolean has(ApiObject<?> object, Condition condition) {
    return find(object, condition.type())
        .filter(found -> found.status().equals(condition.status()))
        .filter(found -> found.reason().equals(condition.reason()))
        .filter(found -> found.message().equals(condition.message()))
        .isPresent();
  }

  /// Returns an object with a condition, in the place of the one of the same type or else at the
  /// end. Its `lastTransitionTime` changes only when its status does.
  ///
  /// @param condition a [Condition], or a condition of the object's kind
  public static <T extends ApiObject<T>> T with(T object, View<?> condition, Instant now) {
    return object.withJson(
        json -> io.binnacle.spi.controller.Conditions.with(json, condition.json(), now));
  }

  /// Returns an object without a condition; an equal object if it has none of the type.
  public static <T extends ApiObject<T>> T without(T object, String type) {
    return object.withJson(json -> io.binnacle.spi.controller.Conditions.without(json, type));
  }
}
