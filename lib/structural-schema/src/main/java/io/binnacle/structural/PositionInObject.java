package io.binnacle.structural;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A position in an object, at which a default that a schema specifies would be set. A null
/// position is that of the object itself. Upstream's `SurroundingObjectFunc` has the same purpose.
///
/// @param outer the position of the enclosing value
/// @param name the name of the member; null for the item of a list
record PositionInObject(@Nullable PositionInObject outer, @Nullable String name) {

  static PositionInObject ofMember(@Nullable PositionInObject object, String name) {
    return new PositionInObject(object, name);
  }

  static PositionInObject ofItem(@Nullable PositionInObject list) {
    return new PositionInObject(list, null);
  }

  /// Returns an object that contains a value at a position, and nothing else.
  static Value wrap(Value value, @Nullable PositionInObject position) {
    Value wrapped = value;
    for (PositionInObject at = position; at != null; at = at.outer) {
      String name = at.name;
      wrapped = name == null ? ListValue.of(wrapped) : ObjectValue.of(name, wrapped);
    }
    return wrapped;
  }

  /// Returns the value at a position of an object; empty if it was pruned.
  static Optional<Value> unwrap(Value object, @Nullable PositionInObject position) {
    if (position == null) {
      return Optional.of(object);
    }
    String name = position.name;
    Value outer = unwrap(object, position.outer).orElse(NullValue.NULL);
    if (name == null) {
      return outer instanceof ListValue items && !items.isEmpty()
          ? Optional.of(items.get(0))
          : Optional.empty();
    }
    return outer instanceof ObjectValue members ? members.get(name) : Optional.empty();
  }
}
