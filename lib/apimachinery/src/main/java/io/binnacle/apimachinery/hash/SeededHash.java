package io.binnacle.apimachinery.hash;

import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Set;

/// Hash codes that a client cannot predict, for records of its strings that are keys of hash
/// tables. A table finds a key that is not comparable only by trying all keys with the same hash
/// code.
public final class SeededHash {
  private SeededHash() {}

  /// @param parts strings, and lists and sets of them; any other part adds its own hash code
  public static int of(Object... parts) {
    int hash = 1;
    for (Object part : parts) {
      hash = 31 * hash + ofPart(part);
    }
    return hash;
  }

  private static int ofPart(Object part) {
    return switch (part) {
      case String text -> Value.of(text).hashCode();
      case List<?> list -> of(list.toArray());
      case Set<?> set -> set.stream().mapToInt(SeededHash::ofPart).sum();
      default -> part.hashCode();
    };
  }
}
