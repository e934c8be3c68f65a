package io.binnacle.kernel.plugin;

import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.files.PathParser;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Converts single values of the configuration to Java types.
final class ConfigValues {
  private ConfigValues() {}

  /// Parses a default value as if it were written in the configuration file.
  static Value parseDefault(Class<?> type, String text) {
    String stripped = text.strip();
    if (type == List.class) {
      return parseList(stripped);
    }
    if (type == boolean.class) {
      return Value.of(Boolean.parseBoolean(stripped));
    }
    if (type == int.class || type == long.class) {
      return Value.of(Long.parseLong(stripped));
    }
    if (type == double.class) {
      return NumberValue.of(Double.parseDouble(stripped));
    }
    return Value.of(text);
  }

  private static ListValue parseList(String text) {
    String inner =
        text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
    if (inner.isBlank()) {
      return ListValue.empty();
    }
    List<Value> items = new ArrayList<>();
    for (String item : inner.split(",", -1)) {
      items.add(Value.of(item.strip()));
    }
    return new ListValue(items);
  }

  static ObjectValue object(Value value, String path) throws ConfigurationException {
    return switch (value) {
      case ObjectValue object -> object;
      case NullValue absent -> ObjectValue.empty();
      default -> throw wrongType(path, "a map", value);
    };
  }

  static List<Value> items(Value value, String path) throws ConfigurationException {
    if (value instanceof ListValue list) {
      return list.items();
    }
    throw wrongType(path, "a list", value);
  }

  static Object scalar(Class<?> type, Value value, String path) throws ConfigurationException {
    if (type == String.class) {
      return text(value, path);
    }
    if (type == boolean.class || type == Boolean.class) {
      return flag(value, path);
    }
    if (type == int.class || type == Integer.class) {
      return Math.toIntExact(integer(value, Integer.MIN_VALUE, Integer.MAX_VALUE, path));
    }
    if (type == long.class || type == Long.class) {
      return integer(value, Long.MIN_VALUE, Long.MAX_VALUE, path);
    }
    if (type == double.class || type == Double.class) {
      return number(value, path);
    }
    if (type == Duration.class) {
      return duration(value, path);
    }
    if (type == Path.class) {
      return path(value, path);
    }
    if (type.isEnum()) {
      return enumConstant(type, value, path);
    }
    throw new IllegalArgumentException(path + ": configuration cannot be of type " + type);
  }

  /// A number or boolean is accepted as text: `version: 1` means `"1"`.
  private static String text(Value value, String path) throws ConfigurationException {
    return switch (value) {
      case TextValue text -> text.text();
      case NumberValue.IntegerNumber integer -> Long.toString(integer.number());
      case NumberValue.FloatNumber number -> Double.toString(number.number());
      case BoolValue flag -> Boolean.toString(flag.flag());
      default -> throw wrongType(path, "text", value);
    };
  }

  private static boolean flag(Value value, String path) throws ConfigurationException {
    if (value instanceof BoolValue flag) {
      return flag.flag();
    }
    throw wrongType(path, "true or false", value);
  }

  private static long integer(Value value, long min, long max, String path)
      throws ConfigurationException {
    if (value instanceof NumberValue.IntegerNumber integer
        && integer.number() >= min
        && integer.number() <= max) {
      return integer.number();
    }
    throw wrongType(path, "a whole number", value);
  }

  private static double number(Value value, String path) throws ConfigurationException {
    if (value instanceof NumberValue number) {
      return number.asDouble();
    }
    throw wrongType(path, "a number", value);
  }

  private static Duration duration(Value value, String path) throws ConfigurationException {
    String expected = "a duration such as 500ms, 10s or 1h30m";
    if (!(value instanceof TextValue text)) {
      throw wrongType(path, expected, value);
    }
    return ConfigDuration.parse(text.text()).orElseThrow(() -> wrongType(path, expected, value));
  }

  private static Path path(Value value, String path) throws ConfigurationException {
    String configured = text(value, path);
    try {
      return configured.isEmpty() ? Path.of(configured) : PathParser.parse(configured);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(path, String.valueOf(e.getMessage()));
    }
  }

  private static Object enumConstant(Class<?> type, Value value, String path)
      throws ConfigurationException {
    String configured = text(value, path);
    List<String> allowedNames = new ArrayList<>();
    for (Object constant : type.getEnumConstants()) {
      String name = nameOf(constant);
      if (name.equals(configured.toLowerCase(Locale.ROOT).replace('_', '-'))) {
        return constant;
      }
      allowedNames.add(name);
    }
    throw new ConfigurationException(
        path, "\"" + configured + "\" is not one of " + String.join(", ", allowedNames));
  }

  static String nameOf(Object enumConstant) {
    return ((Enum<?>) enumConstant).name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static ConfigurationException wrongType(String path, String expected, Value value) {
    return new ConfigurationException(path, "must be " + expected + ", not " + describe(value));
  }

  private static String describe(Value value) {
    return switch (value) {
      case TextValue text -> "\"" + text.text() + "\"";
      case NumberValue.IntegerNumber integer -> integer.toString();
      case NumberValue.FloatNumber number -> Double.toString(number.number());
      case BoolValue flag -> Boolean.toString(flag.flag());
      case NullValue absent -> "null";
      case ListValue list -> "a list";
      case ObjectValue object -> "a map";
    };
  }
}
