package io.binnacle.kinds.meta;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ApiObject;
import io.binnacle.views.ListView;
import io.binnacle.views.View;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
    for (Condition condition : new Status(object).conditions()) {
      if (condition.type().equals(type)) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }

  /// Whether an object has a condition with the status `True`.
  public static boolean isTrue(ApiObject<?> object, String type) {
    return find(object, type).filter(condition -> condition.status().equals(TRUE)).isPresent();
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
    Condition wanted = Condition.of(condition.json());
    Optional<Condition> before = find(object, wanted.type());
    Condition dated =
        wanted.withLastTransitionTime(
            before
                .filter(found -> found.status().equals(wanted.status()))
                .flatMap(Condition::lastTransitionTime)
                .orElse(now));
    ListView<Condition> all = new Status(object).conditions();
    return withAll(
        object,
        before.isEmpty()
            ? all.plus(dated)
            : all.map(other -> other.type().equals(wanted.type()) ? dated : other));
  }

  /// Returns an object without a condition; the same object if it has none of the type.
  public static <T extends ApiObject<T>> T without(T object, String type) {
    return find(object, type).isEmpty()
        ? object
        : withAll(
            object, new Status(object).conditions().filter(other -> !other.type().equals(type)));
  }

  private static <T extends ApiObject<T>> T withAll(T object, ListView<Condition> conditions) {
    return object.withJson(json -> json.withAt(conditions.json(), "status", "conditions"));
  }

  /// The status of an object of any kind.
  private static final class Status extends View<Status> {
    Status(ApiObject<?> object) {
      this(object.json().object("status").orElse(null));
    }

    private Status(@Nullable ObjectValue json) {
      super(json);
    }

    @Override
    protected Status wrap(@Nullable ObjectValue json) {
      return new Status(json);
    }

    ListView<Condition> conditions() {
      return getList("conditions", Condition.TYPE);
    }
  }
}
