package io.binnacle.apimachinery.validation;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Reads the value of a [ValidatedField] as Go sees it, where an absent value is a zero value.
///
/// Error messages may print another value than the one that is validated: the server drops empty
/// lists and maps that Go omits from JSON, but Go still prints them in messages.
public abstract sealed class FieldContent permits ValidatedField {
  final Optional<Value> value;
  final Optional<Value> shown;

  FieldContent(Optional<Value> value, Optional<Value> shown) {
    this.value = value;
    this.shown = shown;
  }

  public Optional<Value> value() {
    return value;
  }

  /// Whether the field has a value; an empty one counts unless Go omits it from JSON.
  public boolean isPresent() {
    return value.isPresent();
  }

  /// Whether the field is not nil in Go. Unlike [#isPresent], this is also true for an empty list
  /// or map that the client sent and Go omits from JSON.
  public boolean isNotNil() {
    return shown.isPresent();
  }

  /// Whether the value is Go's zero value: absent, an empty string, list or map, 0 or false.
  public boolean isEmpty() {
    return value.isEmpty()
        || switch (value.get()) {
          case TextValue text -> text.text().isEmpty();
          case ListValue list -> list.isEmpty();
          case ObjectValue object -> object.isEmpty();
          case NumberValue number -> number.asDouble() == 0;
          case BoolValue bool -> bool.equals(BoolValue.FALSE);
          case NullValue _ -> true;
        };
  }

  /// The string; empty when the field is absent or no string.
  public String text() {
    return value.orElse(NullValue.NULL) instanceof TextValue text ? text.text() : "";
  }

  /// Whether the value is this string.
  public boolean is(String text) {
    return text().equals(text);
  }

  public boolean isOneOf(String... texts) {
    return List.of(texts).contains(text());
  }

  /// Whether the value is the boolean `true`.
  public boolean isTrue() {
    return value.equals(Optional.of(BoolValue.TRUE));
  }

  public OptionalLong integer() {
    return value.orElse(NullValue.NULL) instanceof NumberValue.IntegerNumber integer
        ? OptionalLong.of(integer.number())
        : OptionalLong.empty();
  }

  /// The object; an empty one when the field is absent.
  public ObjectValue object() {
    return value.orElse(NullValue.NULL) instanceof ObjectValue object
        ? object
        : ObjectValue.empty();
  }

  /// The object that error messages print; an empty one when it is absent.
  public ObjectValue shownObject() {
    return shownValue() instanceof ObjectValue object ? object : ObjectValue.empty();
  }

  /// The value that error messages print; null when it is absent.
  public Value shownValue() {
    return shown.orElse(NullValue.NULL);
  }

  /// The keys of a map in their order; none when the map is absent.
  public List<String> keys() {
    return value.orElse(NullValue.NULL) instanceof ObjectValue map
        ? List.copyOf(map.names())
        : List.of();
  }

  /// The number of items or entries.
  public int size() {
    return switch (value.orElse(NullValue.NULL)) {
      case ListValue list -> list.size();
      case ObjectValue object -> object.size();
      default -> 0;
    };
  }

  /// The value as Go prints it: strings quoted, objects and lists as JSON, an absent value as
  /// `null`.
  public String goText() {
    return switch (shownValue()) {
      case TextValue text -> FieldError.quote(text.text());
      case Value other -> JsonWriter.text(other);
    };
  }
}
