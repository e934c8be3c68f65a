package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Reads and sets fields of untyped objects, with the errors of apimachinery's package
/// `unstructured`. Pure.
final class NestedFields {
  private NestedFields() {}

  /// Splits a path such as `.spec.replicas`.
  static List<String> path(String dotted) {
    return List.of((dotted.startsWith(".") ? dotted.substring(1) : dotted).split("\\.", -1));
  }

  /// Returns an integer; empty if there is none.
  static Optional<Long> integer(ObjectValue object, List<String> path) throws IllTypedException {
    Optional<Value> value = find(object, path);
    if (value.isPresent() && !(value.get() instanceof IntegerNumber)) {
      throw illTyped(path, value.get(), "int64");
    }
    return value.map(number -> ((IntegerNumber) number).number());
  }

  /// Returns a string; empty if there is none.
  static Optional<String> text(ObjectValue object, List<String> path) throws IllTypedException {
    Optional<Value> value = find(object, path);
    if (value.isPresent() && !(value.get() instanceof TextValue)) {
      throw illTyped(path, value.get(), "string");
    }
    return value.map(text -> ((TextValue) text).text());
  }

  private static Optional<Value> find(ObjectValue object, List<String> path)
      throws IllTypedException {
    Value value = object;
    for (int i = 0; i < path.size(); i++) {
      if (value == NullValue.NULL) {
        return Optional.empty();
      }
      if (!(value instanceof ObjectValue members)) {
        throw illTyped(path.subList(0, i + 1), value, "map[string]interface{}");
      }
      Optional<Value> member = members.get(path.get(i));
      if (member.isEmpty()) {
        return member;
      }
      value = member.get();
    }
    return Optional.of(value);
  }

  private static IllTypedException illTyped(List<String> path, Value value, String expected) {
    return new IllTypedException(
        "."
            + String.join(".", path)
            + " accessor error: "
            + GoValues.format(value)
            + " is of the type "
            + GoValues.type(value)
            + ", expected "
            + expected);
  }

  /// Returns the object with a field set. Creates the objects on the way to it if they are missing.
  static ObjectValue with(ObjectValue object, List<String> path, Value value)
      throws IllTypedException {
    return with(object, path, 0, value);
  }

  private static ObjectValue with(ObjectValue object, List<String> path, int at, Value value)
      throws IllTypedException {
    String name = path.get(at);
    if (at == path.size() - 1) {
      return object.with(name, value);
    }
    if (!(object.get(name).orElse(ObjectValue.empty()) instanceof ObjectValue inner)) {
      throw new IllTypedException(
          "value cannot be set because ."
              + String.join(".", path.subList(0, at + 1))
              + " is not a map[string]interface{}");
    }
    return object.with(name, with(inner, path, at + 1, value));
  }
}
