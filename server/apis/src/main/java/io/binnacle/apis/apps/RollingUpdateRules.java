package io.binnacle.apis.apps;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.List;

/// Validates how many pods a rolling update may replace at once: a number or a percentage. Pure.
final class RollingUpdateRules {
  private RollingUpdateRules() {}

  /// Validates a number or a percentage, as `ValidatePositiveIntOrPercent` does.
  static void checkCount(ValidatedField count) {
    if (count.value().orElse(NullValue.NULL) instanceof TextValue text) {
      Formats.percent(text.text()).forEach(error -> count.reportInvalid(error, count.jsonText()));
    } else {
      count.requireNotNegative();
    }
  }

  /// Checks that a percentage is at most 100%, as `IsNotMoreThan100Percent` does.
  static void checkAtMost100Percent(ValidatedField count) {
    if (isPercentage(count) && number(count) > 100) {
      count.reportInvalid("must not be greater than 100%");
    }
  }

  private static boolean isPercentage(ValidatedField count) {
    return count.value().orElse(NullValue.NULL) instanceof TextValue text
        && Formats.percent(text.text()).isEmpty();
  }

  /// Returns the number, or the number before the `%` of a percentage; zero for an invalid value.
  static long number(ValidatedField count) {
    if (count.integer().isPresent()) {
      return count.integer().getAsLong();
    }
    String digits = count.text().replace("%", "");
    return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0;
  }

  /// Checks that `collisionCount` of a status does not decrease.
  static void checkCollisionCount(ValidatedField status, ObjectValue stored) {
    ValidatedField count = status.field("collisionCount");
    ValidatedField old = status.other(stored).field("status", "collisionCount");
    if (old.integer().isPresent() && count.integer().orElse(0) < old.integer().getAsLong()) {
      count.reportInvalid("cannot be decremented", Long.toString(count.integer().orElse(0)));
    }
  }

  /// Reports an unknown type of strategy.
  static void reportUnknownType(ValidatedField strategy, String goStrategy, String... types) {
    strategy.report(FieldError.notSupported(strategy.path(), goStrategy, List.of(types)));
  }
}
