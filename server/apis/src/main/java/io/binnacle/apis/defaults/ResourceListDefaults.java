package io.binnacle.apis.defaults;

import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.RoundingMode;

/// Rounds the quantities of a resource list up to thousandths, as upstream's
/// `SetDefaults_ResourceList`. Pure.
final class ResourceListDefaults {
  private static final int MILLI_SCALE = 3;

  private ResourceListDefaults() {}

  /// Returns the list with each quantity rounded.
  static Value roundUp(Value amounts) {
    if (!(amounts instanceof ObjectValue members)) {
      return amounts;
    }
    ObjectValue.Builder result = ObjectValue.builder(members.size());
    boolean changed = false;
    for (int i = 0; i < members.size(); i++) {
      Value newValue = members.valueAt(i);
      if (members.valueAt(i) instanceof TextValue amount && mayBeFinerThanMilli(amount.text())) {
        String rounded =
            Quantity.parse(amount.text())
                .filter(quantity -> quantity.amount().scale() > MILLI_SCALE)
                .map(quantity -> roundUp(quantity).canonical())
                .orElse(amount.text());
        if (!rounded.equals(amount.text())) {
          newValue = Value.of(rounded);
          changed = true;
        }
      }
      result.append(members.nameAt(i), newValue);
    }
    return changed ? result.build() : members;
  }

  /// Rounds away from zero.
  private static Quantity roundUp(Quantity quantity) {
    return new Quantity(
        quantity.amount().setScale(MILLI_SCALE, RoundingMode.UP), quantity.format());
  }

  /// Returns whether a quantity can be finer than thousandths: it has a fraction, a negative
  /// exponent or a suffix below `m`.
  private static boolean mayBeFinerThanMilli(String text) {
    return text.endsWith("n")
        || text.endsWith("u")
        || text.indexOf("-") > 0
        || text.indexOf('.') >= 0;
  }
}
