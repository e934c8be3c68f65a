package io.binnacle.cel.value;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the elements of a list with `x-kubernetes-list-type` `set` or `map` by their identity. In
/// a set, that is the value of a string, number or boolean; in a map, the key fields of an object.
/// As in Kubernetes, anything else, such as a date, has no identity and is never found.
final class ElementIndex {
  private final boolean isSet;
  private final List<String> keyFields;
  private final Map<Object, Integer> positions = new HashMap<>();
  private int size;

  ElementIndex(ValueSchema schema, ListValue items, List<CelValue> added) {
    isSet = schema.kind() == ValueSchema.Kind.SET;
    // Repeats a mistake of Kubernetes: a key field `a-b` is looked up as `a__dash__b`. JSON objects
    // do not have this name, so the field does not distinguish elements.
    keyFields = schema.listMapKeys().stream().map(key -> EscapedName.of(key).orElse(key)).toList();
    items.forEach(item -> append(identity(item)));
    added.forEach(this::add);
  }

  /// Notes an element after the others.
  void add(CelValue element) {
    append(identity(element));
  }

  /// Returns the position of the last element with the same identity.
  Optional<Integer> find(CelValue element) {
    return Optional.ofNullable(identity(element)).map(positions::get);
  }

  private void append(@Nullable Object identity) {
    if (identity != null) {
      positions.put(identity, size);
    }
    size++;
  }

  private @Nullable Object identity(Value value) {
    return switch (value) {
      case ObjectValue object when !isSet -> keyFields.stream().map(object::get).toList();
      case TextValue(String text) when isSet -> text;
      case NumberValue.IntegerNumber(long number) when isSet -> number;
      case NumberValue.FloatNumber number when isSet -> number.number();
      case BoolValue flag when isSet -> flag.flag();
      default -> null;
    };
  }

  private @Nullable Object identity(CelValue value) {
    return switch (value) {
      case TypedObject object -> identity(object.members());
      case JsonValues.PlainObject object -> identity(object.members());
      case CelString(String text) when isSet -> text;
      case CelInt(long number) when isSet -> number;
      case CelDouble(double number) when isSet -> number;
      case CelBool flag when isSet -> flag == CelBool.TRUE;
      default -> null;
    };
  }
}
