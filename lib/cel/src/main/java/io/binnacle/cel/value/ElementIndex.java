package io.binnacle.cel.value;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the elements of a list with `x-kubernetes-list-type` `set` or `map` by their identity, and
/// compares or merges other lists with it.
final class ElementIndex {
  private final CelList list;
  private final boolean isSet;
  private final List<String> keyFields;
  private final boolean isByValue;
  private final Map<Object, Integer> positions = new HashMap<>();
  private int size;

  private ElementIndex(CelList list, ValueSchema schema, boolean isByValue) {
    this.list = list;
    this.isSet = schema.kind() == ValueSchema.Kind.SET;
    // Repeats a mistake of Kubernetes: a key field `a-b` is looked up as `a__dash__b`. JSON objects
    // do not have this name, so there the field does not distinguish elements.
    this.keyFields =
        schema.listMapKeys().stream().map(key -> EscapedName.of(key).orElse(key)).toList();
    this.isByValue = isByValue;
  }

  /// Indexes a list of JSON items and added elements. The identity is the value of a string, number
  /// or boolean in a set, and the key fields of an object in a map. As in Kubernetes, anything
  /// else, such as a date, has no identity and is never found.
  static ElementIndex byJson(
      CelList list, ValueSchema schema, ListValue items, List<CelValue> added) {
    ElementIndex index = new ElementIndex(list, schema, /* isByValue= */ false);
    items.forEach(item -> index.append(index.identity(item)));
    added.forEach(index::add);
    return index;
  }

  /// Indexes a list by the CEL values of its elements, or of their key fields.
  static ElementIndex byValue(CelList list, ValueSchema schema) {
    ElementIndex index = new ElementIndex(list, schema, /* isByValue= */ true);
    elements(list).forEach(index::add);
    return index;
  }

  static Stream<CelValue> elements(CelList list) {
    return IntStream.range(0, list.size()).mapToObj(list::get);
  }

  /// Returns whether the list has an element with the same identity and, in a map, the same fields.
  CelValue hasEqual(CelValue element) {
    Optional<Integer> position = find(element);
    return position.isEmpty() || isSet
        ? CelBool.of(position.isPresent())
        : list.get(position.get()).equalTo(element);
  }

  /// Returns false if another list repeats an element in place of one that this list has.
  boolean isCoveredBy(CelList other) {
    return elements(other).map(this::find).distinct().count()
        == elements(list).map(this::find).distinct().count();
  }

  /// Adds the new elements of another list to `tail`. In a map, the others replace their
  /// counterparts there.
  ///
  /// @param tail the end of this list; all of it if it is a map
  void merge(CelList other, List<CelValue> tail) {
    for (CelValue element : elements(other).toList()) {
      Optional<Integer> position = find(element);
      if (position.isEmpty()) {
        tail.add(element);
        if (isSet) {
          add(element);
        }
      } else if (!isSet) {
        tail.set(position.get(), element);
      }
    }
  }

  /// Notes an element after the others.
  private void add(CelValue element) {
    append(identity(element));
  }

  /// Returns the position of the last element with the same identity.
  private Optional<Integer> find(CelValue element) {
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
    if (isByValue) {
      return isSet ? comparable(value) : keyOf(value);
    }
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

  private Object keyOf(CelValue element) {
    List<Object> key = keyFields.stream().map(name -> comparable(fieldOf(element, name))).toList();
    return key.size() == 1 ? key.getFirst() : key;
  }

  private static CelValue fieldOf(CelValue element, String name) {
    CelValue field = element instanceof CelMap map ? map.find(new CelString(name)) : CelNull.NULL;
    return field instanceof CelError ? CelNull.NULL : field;
  }

  /// Returns a comparable key for a scalar, so that a hash map stays fast if their hashes collide.
  private static Object comparable(CelValue value) {
    return switch (value) {
      case CelString(String text) -> text;
      case CelInt(long number) -> number;
      case CelDouble(double number) -> number;
      case CelBytes(Bytes bytes) -> bytes;
      case CelDuration(long nanos) -> Duration.ofNanos(nanos);
      case CelTimestamp(long seconds, int nanos, int offset) ->
          Instant.ofEpochSecond(seconds, nanos) + " " + offset;
      default -> value;
    };
  }
}
