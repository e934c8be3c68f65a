package io.binnacle.embeddedserver.control;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// Reads an object in the body of a request. A field that is null counts as missing, since Go
/// writes empty slices so. Methods throw an [ApiException] that names the field.
final class JsonFields {
  private final ObjectValue object;

  /// The path of the object with a final dot; empty for the body itself.
  private final String prefix;

  private JsonFields(ObjectValue object, String prefix) {
    this.object = object;
    this.prefix = prefix;
  }

  /// @param path empty for the body itself
  /// @param known the fields that the object may have
  static JsonFields of(String path, Value value, String... known) {
    if (!(value instanceof ObjectValue object)) {
      throw ControlErrors.badRequest((path.isEmpty() ? "body" : path) + ": must be a JSON object");
    }
    return new JsonFields(object, path.isEmpty() ? "" : path + ".").only(known);
  }

  /// Rejects all fields but these.
  JsonFields only(String... known) {
    List<String> names = List.of(known);
    for (String name : object.names()) {
      if (!names.contains(name)) {
        throw invalid(name, "unknown field" + (names.isEmpty() ? "" : Suggestion.of(name, names)));
      }
    }
    return this;
  }

  boolean has(String name) {
    return find(name).isPresent();
  }

  String text(String name) {
    return asText(prefix + name, require(name));
  }

  String text(String name, String otherwise) {
    return has(name) ? text(name) : otherwise;
  }

  int integer(String name, int min, int max) {
    if (require(name) instanceof NumberValue.IntegerNumber(long number)
        && number >= min
        && number <= max) {
      return (int) number;
    }
    throw invalid(name, "must be an integer from " + min + " to " + max);
  }

  Duration seconds(String name, Duration max) {
    if (require(name) instanceof NumberValue number
        && number.asDouble() >= 0
        && number.asDouble() <= max.toSeconds()) {
      long whole = (long) number.asDouble();
      return Duration.ofSeconds(whole, Math.round((number.asDouble() - whole) * 1e9));
    }
    throw invalid(name, "must be a number from 0 to " + max.toSeconds());
  }

  JsonFields object(String name, String... known) {
    return of(prefix + name, require(name), known);
  }

  /// Returns none if the field is missing.
  List<String> texts(String name) {
    return items(name, JsonFields::asText);
  }

  /// Returns none if the field is missing.
  List<JsonFields> objects(String name, String... known) {
    return items(name, (path, item) -> of(path, item, known));
  }

  private <T> List<T> items(String name, BiFunction<String, Value, T> reader) {
    if (has(name) && !(require(name) instanceof ListValue)) {
      throw invalid(name, "must be an array");
    }
    List<Value> items = object.items(name);
    return IntStream.range(0, items.size())
        .mapToObj(i -> reader.apply(prefix + name + "[" + i + "]", items.get(i)))
        .toList();
  }

  private static String asText(String path, Value value) {
    if (value instanceof TextValue text) {
      return text.text();
    }
    throw ControlErrors.badRequest(path + ": must be a string");
  }

  private Optional<Value> find(String name) {
    return object.get(name).filter(value -> !(value instanceof NullValue));
  }

  private Value require(String name) {
    return find(name).orElseThrow(() -> invalid(name, "is required"));
  }

  ApiException invalid(String name, String problem) {
    return ControlErrors.badRequest(prefix + name + ": " + problem);
  }
}
