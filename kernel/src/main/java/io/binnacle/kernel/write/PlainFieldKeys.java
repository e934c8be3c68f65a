package io.binnacle.kernel.write;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes the JSON in the keys of `managedFields` without the escapes that make JSON safe in HTML.
/// Both forms denote the same fields. Pure.
final class PlainFieldKeys {
  /// An escaped backslash is matched so that what follows it is not taken for an escape.
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u(003c|003e|0026|2028|2029))");

  private PlainFieldKeys() {}

  /// Returns the object with plain keys; the same instance if it has no others.
  static ObjectValue in(ObjectValue object) {
    List<Value> entries = ManagedFields.entries(object);
    return entries.stream().noneMatch(PlainFieldKeys::hasEscapes)
        ? object
        : ManagedFields.withEntries(
            object, new ListValue(entries.stream().map(PlainFieldKeys::plain).toList()));
  }

  private static boolean hasEscapes(Value value) {
    if (value instanceof ObjectValue tree) {
      for (int i = 0; i < tree.size(); i++) {
        if (isEscapedJson(tree.nameAt(i)) || hasEscapes(tree.valueAt(i))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isEscapedJson(String key) {
    return (key.startsWith("k:") || key.startsWith("v:")) && key.contains("\\u");
  }

  private static Value plain(Value value) {
    if (!(value instanceof ObjectValue tree)) {
      return value;
    }
    ObjectValue.Builder plain = ObjectValue.builder(tree.size());
    for (int i = 0; i < tree.size(); i++) {
      String key = tree.nameAt(i);
      plain.put(isEscapedJson(key) ? unescaped(key) : key, plain(tree.valueAt(i)));
    }
    return plain.build();
  }

  private static String unescaped(String key) {
    return ESCAPE
        .matcher(key)
        .replaceAll(
            escape ->
                escape.group(1) == null
                    ? Matcher.quoteReplacement(escape.group())
                    : Character.toString(HexFormat.fromHexDigits(escape.group(1))));
  }
}
