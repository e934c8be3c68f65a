package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.codec.GoFloat;
import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares and formats values as the package `value` of structured-merge-diff does. Integers and
/// floats of the same amount are equal. Values of different types are ordered: numbers, strings,
/// booleans, lists, maps, null.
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
      Optional<Value> rightValue =
          right.nameAt(i).equals(left.nameAt(i))
              ? Optional.of(right.valueAt(i))
              : right.get(left.nameAt(i));
      if (rightValue.isEmpty() || !equal(left.valueAt(i), rightValue.get())) {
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
      case ObjectValue object -> compare(object, (ObjectValue) right);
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

  private static int compare(ObjectValue left, ObjectValue right) {
    var rightNames = right.names().stream().sorted(GoStrings::compare).iterator();
    for (String name : left.names().stream().sorted(GoStrings::compare).toList()) {
      if (!rightNames.hasNext()) {
        return 1;
      }
      String rightName = rightNames.next();
      int names = GoStrings.compare(name, rightName);
      int members =
          names != 0
              ? names
              : compare(left.get(name).orElseThrow(), right.get(rightName).orElseThrow());
      if (members != 0) {
        return members;
      }
    }
    return rightNames.hasNext() ? -1 : 0;
  }

  /// Formats a value as paths in messages show it: `80`, `"TCP"`.
  static String text(Value value) {
    return switch (value) {
      case NumberValue.IntegerNumber integer -> Long.toString(integer.number());
      case NumberValue.FloatNumber floating -> GoFloat.format(floating.number());
      case TextValue text -> FieldError.quote(text.text());
      case BoolValue flag -> Boolean.toString(flag.flag());
      case NullValue _ -> "null";
      case ListValue list ->
          list.stream().map(Values::text).collect(Collectors.joining(",", "[", "]"));
      case ObjectValue object ->
          // Upstream has no separator between the members.
          object.names().stream()
              .map(name -> name + "=" + text(object.get(name).orElseThrow()))
              .collect(Collectors.joining());
    };
  }
}
