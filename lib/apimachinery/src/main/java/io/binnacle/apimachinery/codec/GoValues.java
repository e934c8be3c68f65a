package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Prints untyped JSON values as Go does. Pure.
public final class GoValues {
  private GoValues() {}

  /// Prints a value as messages about invalid fields do.
  public static String errorText(Value value) {
    return switch (value) {
      case TextValue text -> FieldError.quote(text.text());
      case NumberValue.FloatNumber number -> GoFloat.format(number.number());
      default -> json(value);
    };
  }

  /// Prints a value as `json.Marshal` does, which sorts the members of maps.
  public static String json(Value value) {
    return JsonWriter.text(withSortedNames(value));
  }

  /// Sorts the members of all objects in a value, as `json.Marshal` does.
  public static Value withSortedNames(Value value) {
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder members = ObjectValue.builder(object.size());
        for (String name : sortedNames(object)) {
          members.append(name, withSortedNames(object.get(name).orElse(NullValue.NULL)));
        }
        yield members.build();
      }
      case ListValue list -> {
        List<Value> items = new ArrayList<>(list.size());
        for (Value item : list) {
          items.add(withSortedNames(item));
        }
        yield new ListValue(items);
      }
      default -> value;
    };
  }

  private static List<String> sortedNames(ObjectValue object) {
    List<String> names = new ArrayList<>(object.names());
    names.sort(GoStrings::compare);
    return names;
  }

  /// Prints a value as `fmt` does with `%v`.
  public static String format(Value value) {
    StringBuilder text = new StringBuilder();
    format(value, text, /* marksNonStrings= */ false);
    return text.toString();
  }

  public static String format(List<Value> items) {
    return format(new ListValue(items));
  }

  /// Prints a value as `fmt` does with `%s`, which marks all scalars except strings:
  /// `%!s(int64=1)`.
  public static String formatAsText(Value value) {
    StringBuilder text = new StringBuilder();
    format(value, text, /* marksNonStrings= */ true);
    return text.toString();
  }

  /// Uses little stack for each level, since values can be a thousand levels deep.
  private static void format(Value value, StringBuilder text, boolean marksNonStrings) {
    switch (value) {
      case ObjectValue object -> {
        text.append("map[");
        String separator = "";
        for (String name : sortedNames(object)) {
          text.append(separator).append(name).append(':');
          format(object.get(name).orElse(NullValue.NULL), text, marksNonStrings);
          separator = " ";
        }
        text.append(']');
      }
      case ListValue list -> {
        text.append('[');
        for (int i = 0; i < list.size(); i++) {
          text.append(i == 0 ? "" : " ");
          format(list.get(i), text, marksNonStrings);
        }
        text.append(']');
      }
      case TextValue plain -> text.append(plain.text());
      case NumberValue _, BoolValue _ when marksNonStrings ->
          text.append("%!s(").append(type(value)).append('=').append(format(value)).append(')');
      case NumberValue.IntegerNumber integer -> text.append(integer.number());
      case NumberValue.FloatNumber number -> text.append(GoFloat.format(number.number()));
      case BoolValue flag -> text.append(flag.flag());
      case NullValue _ -> text.append(marksNonStrings ? "%!s(<nil>)" : "<nil>");
    }
  }

  /// Returns the Go type of a value, as `fmt` prints it with `%T`.
  public static String type(Value value) {
    return switch (value) {
      case ObjectValue _ -> "map[string]interface {}";
      case ListValue _ -> "[]interface {}";
      case TextValue _ -> "string";
      case NumberValue.IntegerNumber _ -> "int64";
      case NumberValue.FloatNumber _ -> "float64";
      case BoolValue _ -> "bool";
      case NullValue _ -> "<nil>";
    };
  }
}
