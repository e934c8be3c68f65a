package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// Formats untyped JSON values as Go's `fmt` does with `%#v`. Pure.
public final class GoSyntaxFormatter {
  private final StringBuilder text = new StringBuilder();
  private final String mapType;

  private GoSyntaxFormatter(String mapType) {
    this.mapType = mapType;
  }

  /// @param mapType the Go type of objects, such as `map[string]interface {}`
  public static String format(Value value, String mapType) {
    GoSyntaxFormatter syntax = new GoSyntaxFormatter(mapType);
    syntax.print(value);
    return syntax.text.toString();
  }

  /// Uses little stack for each level: values can be a thousand levels deep.
  private void print(Value value) {
    switch (value) {
      case ObjectValue object -> {
        text.append(mapType).append('{');
        String separator = "";
        for (String name : object.names().stream().sorted(GoStrings::compare).toList()) {
          text.append(separator).append(FieldError.quote(name)).append(':');
          printElement(object.get(name).orElseThrow());
          separator = ", ";
        }
        text.append('}');
      }
      case ListValue list -> {
        text.append("[]interface {}{");
        for (int i = 0; i < list.size(); i++) {
          text.append(i > 0 ? ", " : "");
          printElement(list.get(i));
        }
        text.append('}');
      }
      case TextValue string -> text.append(FieldError.quote(string.text()));
      case NumberValue.IntegerNumber integer -> text.append(integer.number());
      case NumberValue.FloatNumber floating -> text.append(GoFloat.format(floating.number()));
      case BoolValue flag -> text.append(flag.flag());
      case NullValue _ -> text.append("<nil>");
    }
  }

  private void printElement(Value value) {
    if (value == NullValue.NULL) {
      text.append("interface {}(nil)");
    } else {
      print(value);
    }
  }
}
