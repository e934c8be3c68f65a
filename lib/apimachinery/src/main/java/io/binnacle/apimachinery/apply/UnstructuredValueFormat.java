package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.codec.GoSyntaxFormatter;
import io.binnacle.apimachinery.patch.GoValueFormatter;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// Formats values for messages about values of the wrong type, as structured-merge-diff does: it
/// prints its wrapper `value.valueUnstructured` with Go's `fmt`.
final class UnstructuredValueFormat {
  private static final String OBJECT = "map[string]interface {}";

  private UnstructuredValueFormat() {}

  /// Formats with `%v`: `&{80}`.
  static String brief(Value value) {
    return "&{" + GoValueFormatter.of(value) + "}";
  }

  /// Formats with `%#v`: `&value.valueUnstructured{Value:80}`.
  static String full(Value value) {
    return "&value.valueUnstructured{Value:" + GoSyntaxFormatter.format(value, OBJECT) + "}";
  }

  /// Returns the Go type that an untyped JSON decoder gives the value, as `%T` prints it.
  static String type(Value value) {
    return switch (value) {
      case ObjectValue _ -> OBJECT;
      case ListValue _ -> "[]interface {}";
      case TextValue _ -> "string";
      case NumberValue _ -> "float64";
      case BoolValue _ -> "bool";
      case NullValue _ -> "<nil>";
    };
  }
}
