package io.binnacle.apimachinery.value;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.function.Predicate;

/// Compares values as Go's `DeepEqual` functions do. Pure.
public final class DeepEquality {
  private DeepEquality() {}

  /// Compares as Go's `Semantic.DeepEqual` does: an absent value equals null and an empty one. In
  /// nested values, null equals an empty value too, since Go writes either.
  public static boolean semanticDeepEqual(Optional<Value> one, Optional<Value> other) {
    return areEqual(
        one.orElse(NullValue.NULL), other.orElse(NullValue.NULL), DeepEquality::isEmptyOrNull);
  }

  /// Compares as Go's `reflect.DeepEqual` does: an absent value equals null, but not an empty list
  /// or map.
  public static boolean reflectDeepEqual(Optional<Value> one, Optional<Value> other) {
    return areEqual(
        one.orElse(NullValue.NULL), other.orElse(NullValue.NULL), NullValue.NULL::equals);
  }

  /// @param empty whether a value counts as absent; all such values are equal
  private static boolean areEqual(Value one, Value other, Predicate<Value> empty) {
    if (one.equals(other) || (empty.test(one) && empty.test(other))) {
      return true;
    }
    if (one instanceof ObjectValue object && other instanceof ObjectValue another) {
      return haveEqualMembers(object, another, empty);
    }
    return one instanceof ListValue list
        && other instanceof ListValue another
        && haveEqualItems(list, another, empty);
  }

  // Values may be nested a thousand levels deep, so each level must use little of the stack.

  private static boolean haveEqualMembers(
      ObjectValue one, ObjectValue other, Predicate<Value> empty) {
    boolean same = one.size() == other.size();
    for (int i = 0; i < one.size() && same; i++) {
      Optional<Value> another = other.get(one.nameAt(i));
      same = another.isPresent() && areEqual(one.valueAt(i), another.get(), empty);
    }
    return same;
  }

  private static boolean haveEqualItems(ListValue one, ListValue other, Predicate<Value> empty) {
    boolean same = one.size() == other.size();
    for (int i = 0; i < one.size() && same; i++) {
      same = areEqual(one.get(i), other.get(i), empty);
    }
    return same;
  }

  private static boolean isEmptyOrNull(Value value) {
    return switch (value) {
      case ObjectValue object -> object.isEmpty();
      case ListValue list -> list.isEmpty();
      case NullValue _ -> true;
      default -> false;
    };
  }
}
