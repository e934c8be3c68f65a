package io.binnacle.servertests.amplification;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.function.Predicate;

/// Derives any number of different values from one.
final class DistinctValues {
  private static final int INDEX_BITS = 14;

  private DistinctValues() {}

  /// Returns a DNS label. All have the same length and hash code, which is the worst case for
  /// searches and hash tables.
  static String name(int index) {
    StringBuilder name = new StringBuilder();
    for (int bit = INDEX_BITS - 1; bit >= 0; bit--) {
      name.append(((index >> bit) & 1) == 0 ? "an" : "c0");
    }
    return name.toString();
  }

  /// Changes the strings and integers in a value.
  ///
  /// @param varies selects them by paths such as `.configMap.name`
  static Value of(Value value, int index, Predicate<String> varies) {
    return vary(value, "", index, varies);
  }

  private static Value vary(Value value, String path, int index, Predicate<String> varies) {
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder changed = ObjectValue.builder();
        for (int i = 0; i < object.size(); i++) {
          String name = object.nameAt(i);
          changed.put(name, vary(object.valueAt(i), path + "." + name, index, varies));
        }
        yield changed.build();
      }
      case ListValue list ->
          new ListValue(list.stream().map(item -> vary(item, path, index, varies)).toList());
      case TextValue text when varies.test(path) -> Value.of(varyText(text.text(), index));
      case NumberValue.IntegerNumber integer when varies.test(path) ->
          Value.of(integer.number() + index);
      default -> value;
    };
  }

  private static String varyText(String text, int index) {
    return text.startsWith("10.1.")
        ? "10.1." + (3 + index / 256) + "." + index % 256 + (text.contains("/") ? "/32" : "")
        : text + name(index);
  }
}
