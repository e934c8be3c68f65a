package io.binnacle.controllers.meta;

import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Reads and sets fields of Kubernetes objects: numbers and `IntOrString`.
public final class FieldValues {
  private static final long MAX_NUMBER = Integer.MAX_VALUE;

  private FieldValues() {}

  /// Returns a number, or 0 if there is none, as Go does.
  public static int number(ObjectValue parent, String... path) {
    return parent.integer(path).orElse(0L).intValue();
  }

  /// Sets a number that Go's `omitempty` leaves out if it is 0.
  public static void putUnlessZero(ObjectValue.Builder parent, String field, long number) {
    if (number != 0) {
      parent.put(field, number);
    }
  }

  /// Returns a list of texts as a value.
  public static List<Value> listOf(Collection<String> texts) {
    return texts.stream().<Value>map(TextValue::new).toList();
  }

  /// Returns an `IntOrString`: a number as it is, a percentage of `total` rounded up or down.
  public static int scaled(Optional<Value> value, int total, boolean roundsUp) {
    return switch (value.orElse(null)) {
      case NumberValue.IntegerNumber number -> (int) number.number();
      case TextValue(String text) when text.endsWith("%") -> {
        long product = percentage(text.substring(0, text.length() - 1)) * total;
        yield (int) Math.min(roundsUp ? Math.ceilDiv(product, 100) : product / 100, MAX_NUMBER);
      }
      case null, default -> 0;
    };
  }

  /// Percentages may have any number of digits.
  private static long percentage(String digits) {
    try {
      return Math.min(Long.parseLong(digits), MAX_NUMBER);
    } catch (NumberFormatException tooLarge) {
      return MAX_NUMBER;
    }
  }
}
