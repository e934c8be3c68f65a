package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import org.jspecify.annotations.Nullable;

/// Compares values for server-side apply. Integers and floats of the same amount are equal. Values
/// of different types are ordered: numbers, strings, booleans, lists, maps, null.
final class Values {
  private Values() {}

  /// Returns whether both are the same instance, so that they need not be compared.
  @SuppressWarnings("ReferenceEquality")
  static boolean identical(@Nullable Object left, @Nullable Object right) {
    return left == right;
  }

  static boolean equal(Value left, Value right) {
    if (identical(left, right)) {
      return true;
    }
    return switch (left) {
      case NumberValue number -> right instanceof NumberValue n && compare(number, n) == 0;
      case ListValue list -> right instanceof ListValue l && equal(list, l);
      case ObjectValue object -> right instanceof ObjectValue o && equal(object, o);
      default -> left.equals(right);
    };
  }

  private static boolean equal(ListValue left, ListValue right) {
    if (left.size() != right.size()) {
      return false;
    }
    for (int i = 0; i < left.size(); i++) {
      if (!equal(left.get(i), right.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean equal(ObjectValue left, ObjectValue right) {
    if (left.size() != right.size()) {
      return false;
    }
    for (int i = 0; i < left.size(); i++) {
      String name = left.nameAt(i);
      int position = right.nameAt(i).equals(name) ? i : right.positionOf(name);
      if (position < 0 || !equal(left.valueAt(i), right.valueAt(position))) {
        return false;
      }
    }
    return true;
  }

  static int compare(Value left, Value right) {
    int types = Integer.compare(rank(left), rank(right));
    if (types != 0) {
      return types;
    }
    return switch (left) {
      case NumberValue number -> compare(number, (NumberValue) right);
      case TextValue text -> GoStrings.compare(text.text(), ((TextValue) right).text());
      case BoolValue flag -> Boolean.compare(flag.flag(), ((BoolValue) right).flag());
      case ListValue list -> compare(list, (ListValue) right);
      case ObjectValue object ->
          compareSorted(sortedByName(object), sortedByName((ObjectValue) right));
      case NullValue _ -> 0;
    };
  }

  private static int rank(Value value) {
    return switch (value) {
      case NumberValue _ -> 0;
      case TextValue _ -> 1;
      case BoolValue _ -> 2;
      case ListValue _ -> 3;
      case ObjectValue _ -> 4;
      case NullValue _ -> 5;
    };
  }

  private static int compare(NumberValue left, NumberValue right) {
    // Adding 0.0 turns -0.0 into 0.0, which `Double.compare` would take for a larger number.
    return left instanceof NumberValue.IntegerNumber i
            && right instanceof NumberValue.IntegerNumber j
        ? Long.compare(i.number(), j.number())
        : Double.compare(left.asDouble() + 0.0, right.asDouble() + 0.0);
  }

  private static int compare(ListValue left, ListValue right) {
    for (int i = 0; i < left.size() && i < right.size(); i++) {
      int items = compare(left.get(i), right.get(i));
      if (items != 0) {
        return items;
      }
    }
    return Integer.compare(left.size(), right.size());
  }

  /// Compares objects whose members are [sorted][#sortedByName], up to their first difference.
  static int compareSorted(ObjectValue left, ObjectValue right) {
    for (int i = 0; i < left.size() && i < right.size(); i++) {
      int names = GoStrings.compare(left.nameAt(i), right.nameAt(i));
      int members = names != 0 ? names : compare(left.valueAt(i), right.valueAt(i));
      if (members != 0) {
        return members;
      }
    }
    return Integer.compare(left.size(), right.size());
  }

  /// Returns the object with its own members sorted; the same instance if they are.
  static ObjectValue sortedByName(ObjectValue object) {
    for (int i = 1; i < object.size(); i++) {
      if (GoStrings.compare(object.nameAt(i - 1), object.nameAt(i)) > 0) {
        ObjectValue.Builder sorted = ObjectValue.builder(object.size());
        object.names().stream()
            .sorted(GoStrings::compare)
            .forEach(name -> sorted.append(name, object.get(name).orElseThrow()));
        return sorted.build();
      }
    }
    return object;
  }

  /// Returns whether a value is null or `{}`.
  static boolean isBlank(Value value) {
    return value == NullValue.NULL || (value instanceof ObjectValue object && object.isEmpty());
  }
}
