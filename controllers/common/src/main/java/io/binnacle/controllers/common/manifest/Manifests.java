package io.binnacle.controllers.common.manifest;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads lists of API objects from YAML resources.
public final class Manifests {
  private Manifests() {}

  /// Returns the objects of a resource in the package of a class.
  ///
  /// @param variables the texts that replace values of the form `$name`. They are inserted after
  ///   parsing, so they need no quoting and cannot change the structure.
  public static List<ObjectValue> load(Class<?> owner, String file, Map<String, String> variables) {
    return ObjectValue.of("items", substitute(read(owner, file), variables)).objects("items");
  }

  /// Returns the only object of a resource. See [#load].
  public static ObjectValue loadOne(Class<?> owner, String file, Map<String, String> variables) {
    return (ObjectValue) substitute(read(owner, file), variables);
  }

  private static Value read(Class<?> owner, String file) {
    try {
      return YamlReader.parse(JarResource.text(owner, file)).value();
    } catch (MalformedException e) {
      throw new IllegalStateException(file + " is malformed", e);
    }
  }

  private static Value substitute(Value value, Map<String, String> variables) {
    return switch (value) {
      case TextValue text when text.text().startsWith("$") ->
          Value.of(
              Optional.ofNullable(variables.get(text.text().substring(1)))
                  .orElseThrow(() -> new IllegalArgumentException(text.text() + " has no value")));
      case ListValue list ->
          new ListValue(list.items().stream().map(item -> substitute(item, variables)).toList());
      case ObjectValue object -> {
        ObjectValue.Builder result = ObjectValue.builder(object.size());
        for (int i = 0; i < object.size(); i++) {
          result.put(object.nameAt(i), substitute(object.valueAt(i), variables));
        }
        yield result.build();
      }
      default -> value;
    };
  }
}
