package io.binnacle.apis.conversion;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Maps the field paths of one API version to those of another. Immutable.
public record FieldPathMapping(List<Pair> pairs) {

  /// The paths of a field in both versions.
  record Pair(List<String> left, List<String> right) {
    Pair {
      left = List.copyOf(left);
      right = List.copyOf(right);
    }
  }

  /// Parses a table with a row `left.path right.path` for each field; a single path is the same in
  /// both versions.
  public static FieldPathMapping of(String... rows) {
    return new FieldPathMapping(
        Arrays.stream(rows)
            .map(
                row -> {
                  String[] paths = row.split(" ", -1);
                  return new Pair(path(paths[0]), path(paths[paths.length - 1]));
                })
            .toList());
  }

  private static List<String> path(String text) {
    return List.of(text.split("\\.", -1));
  }

  /// Converts an object from the version of the left paths to that of the right ones; fields that
  /// are not in the table are dropped.
  public ObjectValue forward(ObjectValue left) {
    ObjectValue result = ObjectValue.empty();
    for (Pair pair : pairs) {
      result = move(left, pair.left(), result, pair.right());
    }
    return result;
  }

  /// Converts an object from the version of the right paths to that of the left ones.
  public ObjectValue backward(ObjectValue right) {
    ObjectValue result = ObjectValue.empty();
    for (Pair pair : pairs) {
      result = move(right, pair.right(), result, pair.left());
    }
    return result;
  }

  private static ObjectValue move(
      ObjectValue from, List<String> fromPath, ObjectValue to, List<String> toPath) {
    Optional<Value> value = from.at(fromPath.toArray(String[]::new));
    return value.isPresent() ? to.withAt(value.get(), toPath.toArray(String[]::new)) : to;
  }
}
