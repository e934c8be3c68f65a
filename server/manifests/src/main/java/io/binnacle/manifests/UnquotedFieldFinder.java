package io.binnacle.manifests;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the number or boolean that a decoding error wants as a string. The error's own path has
/// neither the indexes of lists nor the key of a map.
final class UnquotedFieldFinder {
  private UnquotedFieldFinder() {}

  /// @param field the error's path, such as `spec.containers.env.value`
  /// @return a path such as `spec.containers[0].env[2].value`
  static Optional<String> find(ObjectValue object, String field) {
    return below(object, List.of(field.split("\\.", -1)), "").findFirst().map(p -> p.substring(1));
  }

  private static Stream<String> below(Value value, List<String> steps, String path) {
    return switch (value) {
      case NumberValue _, BoolValue _ -> steps.isEmpty() ? Stream.of(path) : Stream.empty();
      case ListValue list ->
          IntStream.range(0, list.items().size())
              .boxed()
              .flatMap(i -> below(list.items().get(i), steps, path + "[" + i + "]"));
      case ObjectValue object ->
          object.names().stream()
              .filter(name -> steps.isEmpty() || name.equals(steps.getFirst()))
              .flatMap(
                  name ->
                      below(
                          object.get(name).orElseThrow(),
                          steps.stream().skip(1).toList(),
                          path + "." + name));
      default -> Stream.empty();
    };
  }
}
