package io.binnacle.controllers.common;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// The JSON text of a value with the members of objects in alphabetical order, as Go writes maps:
/// equal values have equal texts.
public final class SortedJson {
  private final StringBuilder text = new StringBuilder();

  private SortedJson() {}

  public static String of(Value value) {
    SortedJson json = new SortedJson();
    json.write(sorted(value));
    return json.text.toString();
  }

  /// Returns a value with the members of its objects in that order.
  public static Value sorted(Value value) {
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder members = ObjectValue.builder(object.size());
        object.names().stream()
            .sorted()
            .forEach(name -> members.append(name, sorted(object.get(name).orElseThrow())));
        yield members.build();
      }
      case ListValue list -> new ListValue(list.items().stream().map(SortedJson::sorted).toList());
      default -> value;
    };
  }

  private void write(Value value) {
    switch (value) {
      case ObjectValue object -> {
        String separator = "{";
        for (int i = 0; i < object.size(); i++) {
          text.append(separator);
          writeText(object.nameAt(i));
          text.append(':');
          write(object.valueAt(i));
          separator = ",";
        }
        text.append(object.isEmpty() ? "{}" : "}");
      }
      case ListValue list -> {
        String separator = "[";
        for (Value item : list.items()) {
          text.append(separator);
          write(item);
          separator = ",";
        }
        text.append(list.items().isEmpty() ? "[]" : "]");
      }
      case TextValue string -> writeText(string.text());
      case NumberValue number -> text.append(number);
      case BoolValue flag -> text.append(flag == BoolValue.TRUE);
      case NullValue _ -> text.append("null");
    }
  }

  private void writeText(String string) {
    text.append('"');
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      switch (c) {
        case '"', '\\' -> text.append('\\').append(c);
        case '\b' -> text.append("\\b");
        case '\f' -> text.append("\\f");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        // Go also escapes what has a meaning in HTML and JavaScript.
        case '<', '>', '&', '\u2028', '\u2029' -> writeCode(c);
        default -> {
          if (c < ' ') {
            writeCode(c);
          } else {
            text.append(c);
          }
        }
      }
    }
    text.append('"');
  }

  private void writeCode(char c) {
    text.append("\\u%04x".formatted((int) c));
  }
}
