package io.binnacle.cel.value;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A list with `x-kubernetes-list-type: map`: `==` ignores the order of its elements, and `+`
/// replaces elements that have the same keys.
final class KeyedList extends TypedList {
  KeyedList(ListValue items, List<CelValue> added, ValueSchema schema) {
    super(items, added, schema);
  }

  /// Returns the values of an element's key fields. The key of an element that is not an object
  /// equals no other key.
  ///
  /// Repeats a mistake of upstream's: a key field `a-b` is looked up by the escaped name that
  /// expressions use, `a__dash__b`. JSON objects do not have this name, so the field does not
  /// distinguish elements.
  private Object keyOf(CelValue element) {
    return switch (element) {
      case TypedObject object -> keyOf(object.members());
      case JsonValues.PlainObject object -> keyOf(object.members());
      default -> new Object();
    };
  }

  private Object keyOf(Value element) {
    if (!(element instanceof ObjectValue object)) {
      return new Object();
    }
    List<Optional<Value>> key = new ArrayList<>(schema().listMapKeys().size());
    for (String name : schema().listMapKeys()) {
      key.add(object.get(EscapedName.of(name).orElse(name)));
    }
    return key;
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    if (size() != list.size()) {
      return CelBool.FALSE;
    }
    Map<Object, Integer> positions = HashMap.newHashMap(size());
    for (int i = 0; i < size(); i++) {
      positions.put(keyAt(i), i);
    }
    for (int i = 0; i < list.size(); i++) {
      CelValue element = list.get(i);
      Integer position = positions.get(keyOf(element));
      CelValue equal = position == null ? CelBool.FALSE : get(position).equalTo(element);
      if (equal != CelBool.TRUE) {
        return equal;
      }
    }
    return CelBool.TRUE;
  }

  private Object keyAt(int index) {
    return index < items().size()
        ? keyOf(items().get(index))
        : keyOf(added().get(index - items().size()));
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelList list)) {
      return CelError.NO_OVERLOAD;
    }
    List<CelValue> merged = new ArrayList<>(size() + list.size());
    Map<Object, Integer> positions = HashMap.newHashMap(size());
    for (int i = 0; i < size(); i++) {
      positions.put(keyAt(i), i);
      merged.add(get(i));
    }
    for (int i = 0; i < list.size(); i++) {
      Integer position = positions.get(keyOf(list.get(i)));
      if (position == null) {
        merged.add(list.get(i));
      } else {
        merged.set(position, list.get(i));
      }
    }
    return new KeyedList(ListValue.empty(), merged, schema());
  }
}
