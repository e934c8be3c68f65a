package io.binnacle.structural;

import io.binnacle.spi.value.NumberValue.FloatNumber;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// Creates keys for a `HashMap` from values that clients send, so that hash collisions cannot slow
/// it down. A client can easily send many numbers with equal hashes, and a `HashMap` searches such
/// keys one by one unless they are `Comparable`.
final class HashKeys {
  private HashKeys() {}

  /// Returns the key for a value. Equal values have equal keys. Like upstream, this tells the float
  /// `1.0` from the integer `1`, except within an object or a list.
  static Object of(Value value) {
    return switch (value) {
      case TextValue _ -> value;
      case FloatNumber number -> "float " + number.text();
      default -> GoValues.json(value);
    };
  }
}
