package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A field of a configuration file, whether it is set or not. Its accessors treat a value of
/// another type as not set.
///
/// @param path the field as in `profiles[0].plugins`; empty for the whole file
/// @param value null if the field is not set
record ConfigField(String path, Value value) {

  ConfigField child(String name) {
    return new ConfigField(
        path.isEmpty() ? name : path + "." + name,
        value instanceof ObjectValue object
            ? object.get(name).orElse(NullValue.NULL)
            : NullValue.NULL);
  }

  /// Returns the map; empty if the field is not set.
  ObjectValue object() {
    return value instanceof ObjectValue object ? object : ObjectValue.empty();
  }

  List<String> names() {
    return value instanceof ObjectValue object ? object.names() : List.of();
  }

  List<ConfigField> items() {
    return value instanceof ListValue list
        ? IntStream.range(0, list.size())
            .mapToObj(i -> new ConfigField(path + "[" + i + "]", list.get(i)))
            .toList()
        : List.of();
  }

  boolean isSet() {
    return value != NullValue.NULL;
  }

  /// Returns the string; empty if the field is not set, as in Go.
  String text() {
    return value instanceof TextValue text ? text.text() : "";
  }

  long integerOr(long unset) {
    return value instanceof IntegerNumber(long number) ? number : unset;
  }

  Optional<Duration> duration() {
    return GoDuration.parse(text()) instanceof GoDuration.Valid(Duration duration)
        ? Optional.of(duration)
        : Optional.empty();
  }
}
