package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// Creates keys for a `HashMap` from values that clients send, so that hash collisions cannot slow
/// it down. A client can easily send many numbers with equal hashes, and a `HashMap` searches such
/// keys one by one unless they are `Comparable`.
final class HashKeys {
  private HashKeys() {}

  /// Returns the key for a value. Equal values have equal keys.
  static Object of(Value value) {
    return value instanceof TextValue ? value : GoValues.json(value);
  }
}
