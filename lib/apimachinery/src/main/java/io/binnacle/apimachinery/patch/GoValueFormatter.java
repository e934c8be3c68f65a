package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.codec.GoFloat;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.TreeSet;

/// Formats JSON values and the names of their Go types as Go's `fmt` does with `%v`, `%s` and `%T`.
public final class GoValueFormatter {
  private GoValueFormatter() {}

  /// Formats with `%v`: `map[a:1 b:[x y]]`.
  public static String of(Value value) {
    StringBuilder text = new StringBuilder();
    print(value, text, /* marksNonStrings= */ false);
    return text.toString();
  }

  public static String of(List<Value> items) {
    return of(new ListValue(items));
  }

  /// Formats with `%s`, which marks all scalars except strings: `%!s(int64=1)`.
  static String asText(Value value) {
    StringBuilder text = new StringBuilder();
    print(value, text, /* marksNonStrings= */ true);
    return text.toString();
  }

  /// Appends a value to a text. Uses little stack for each level, since values can be a thousand
  /// levels deep.
  ///
  /// @param marksNonStrings whether to mark all scalars except strings, as `%s` does
  private static void print(Value value, StringBuilder text, boolean marksNonStrings) {
    switch (value) {
      case ObjectValue object -> {
        String separator = "map[";
        for (String name : new TreeSet<>(object.names())) {
          text.append(separator).append(name).append(':');
          print(object.get(name).orElseThrow(), text, marksNonStrings);
          separator = " ";
        }
        text.append(object.isEmpty() ? "map[]" : "]");
      }
      case ListValue list -> {
        text.append('[');
        for (int i = 0; i < list.size(); i++) {
          text.append(i > 0 ? " " : "");
          print(list.get(i), text, marksNonStrings);
        }
        text.append(']');
      }
      case TextValue string -> text.append(string.text());
      case NullValue _ when marksNonStrings -> text.append("%!s(<nil>)");
      case NumberValue _, BoolValue _, NullValue _ when marksNonStrings ->
          text.append("%!s(").append(type(value)).append('=').append(scalar(value)).append(')');
      case NumberValue _, BoolValue _, NullValue _ -> text.append(scalar(value));
    }
  }

  private static String scalar(Value value) {
    return switch (value) {
      case NumberValue.IntegerNumber integer -> Long.toString(integer.number());
      case NumberValue.FloatNumber floating -> GoFloat.format(floating.number());
      case BoolValue flag -> Boolean.toString(flag.flag());
      default -> "<nil>";
    };
  }

  static String type(Value value) {
    return switch (value) {
      case ObjectValue object -> "map[string]interface {}";
      case ListValue list -> "[]interface {}";
      case TextValue text -> "string";
      case NumberValue.IntegerNumber integer -> "int64";
      case NumberValue.FloatNumber floating -> "float64";
      case BoolValue flag -> "bool";
      case NullValue none -> "<nil>";
    };
  }
}
