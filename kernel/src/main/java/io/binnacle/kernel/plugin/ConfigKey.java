package io.binnacle.kernel.plugin;

import io.binnacle.spi.Default;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A key of a configuration section, as [ConfigBinder] reads it.
///
/// @param path has a dot before a nested key, `[]` for each item of a list, and `*` for each name
///   in a map
public record ConfigKey(String path, RecordComponent component) {

  /// Returns the keys of a record, each followed by its nested keys.
  public static List<ConfigKey> of(Class<?> type) {
    return below("", type, Set.of());
  }

  /// @param outer the records that contain this one, which it may contain again
  private static List<ConfigKey> below(String prefix, Class<?> type, Set<Class<?>> outer) {
    Set<Class<?>> enclosing = new HashSet<>(outer);
    if (!enclosing.add(type)) {
      return List.of();
    }
    List<ConfigKey> keys = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      String path = prefix + ConfigBinder.keyOf(component);
      keys.add(new ConfigKey(path, component));
      if (elementOf(component.getGenericType()) instanceof Class<?> nested && nested.isRecord()) {
        String separator =
            component.getType() == List.class
                ? "[]."
                : component.getType() == Map.class ? ".*." : ".";
        keys.addAll(below(path + separator, nested, enclosing));
      }
    }
    return keys;
  }

  public Optional<String> defaultValue() {
    return Optional.ofNullable(component.getAnnotation(Default.class)).map(Default::value);
  }

  public boolean isRequired() {
    return defaultValue().isEmpty()
        && !Set.<Class<?>>of(Optional.class, List.class, Map.class).contains(component.getType());
  }

  /// @param quote marks each value of an enum
  public String typeName(UnaryOperator<String> quote) {
    return typeName(component.getGenericType(), quote);
  }

  /// Returns the type of the values in an `Optional`, `List` or `Map`, or else the type itself.
  private static Type elementOf(Type type) {
    return type instanceof ParameterizedType generic
        ? List.of(generic.getActualTypeArguments()).getLast()
        : type;
  }

  private static String typeName(Type type, UnaryOperator<String> quote) {
    if (type instanceof ParameterizedType generic) {
      String element = typeName(elementOf(type), quote);
      if (generic.getRawType().equals(Optional.class)) {
        return element;
      }
      return (generic.getRawType().equals(List.class) ? "list of " : "map of ") + element + "s";
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isEnum()) {
      return Stream.of(plain.getEnumConstants())
          .map(ConfigValues::nameOf)
          .map(quote)
          .collect(Collectors.joining(", "));
    }
    String name = plain.isRecord() ? "object" : plain.getSimpleName().toLowerCase(Locale.ROOT);
    return switch (name) {
      case "int", "long" -> "integer";
      case "double" -> "number";
      case "objectvalue" -> "object";
      default -> name;
    };
  }
}
