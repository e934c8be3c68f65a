package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the old value that corresponds to a new one in an update, as upstream's
/// `CorrelatedObject`: a member of an object by its name, an item of a list by its keys. An item of
/// a list without keys has no corresponding old value. Pure.
final class Correlation {
  /// The old items of a list, by their keys.
  static final class OldItems {
    private static final OldItems NONE = new OldItems(List.of(), Map.of());

    private final List<String> keys;
    private final Map<Object, ObjectValue> byKey;

    private OldItems(List<String> keys, Map<Object, ObjectValue> byKey) {
      this.keys = keys;
      this.byKey = byKey;
    }

    /// Returns the old item with the keys of a new one; null if there is none.
    @Nullable Value matching(Value item) {
      Object key = key(item, keys);
      return key == null ? null : byKey.get(key);
    }
  }

  private Correlation() {}

  /// Returns the items of the old list by their keys; no items if the list has no keys.
  ///
  /// @param old the old value; null if there is none
  static OldItems oldItems(SchemaNode schema, @Nullable Value old) {
    if (!schema.has(SchemaNode.LIST_MAP) || !(old instanceof ListValue list)) {
      return OldItems.NONE;
    }
    Map<Object, ObjectValue> byKey = HashMap.newHashMap(list.size());
    for (Value item : list) {
      Object key = key(item, schema.mapKeys());
      if (key != null && item instanceof ObjectValue object) {
        byKey.putIfAbsent(key, object);
      }
    }
    return new OldItems(schema.mapKeys(), byKey);
  }

  private static @Nullable Object key(Value item, List<String> keys) {
    if (keys.isEmpty() || !(item instanceof ObjectValue object)) {
      return null;
    }
    List<Value> values = new ArrayList<>(keys.size());
    for (String name : keys) {
      Value value = object.get(name).orElse(NullValue.NULL);
      if (value instanceof ObjectValue || value instanceof ListValue || value == NullValue.NULL) {
        return null;
      }
      values.add(value);
    }
    return values.size() == 1
        ? HashKeys.of(values.getFirst())
        : HashKeys.of(new ListValue(values))
            + values.stream().map(GoValues::type).toList().toString();
  }

  /// Returns the old value of a member; null if there is none, or if the schema does not specify
  /// the member.
  ///
  /// @param old the old object; null if there is none
  /// @param inner the schema of the member; null if there is none
  static @Nullable Value oldMember(@Nullable Value old, String name, @Nullable SchemaNode inner) {
    return inner != null && old instanceof ObjectValue object
        ? object.get(name).orElse(null)
        : null;
  }

  /// Returns whether a value equals the old one. The order of lists with keys does not matter. An
  /// object with a member that the schema does not specify always counts as changed.
  static boolean isUnchanged(Value value, Value old, SchemaNode schema) {
    return switch (value) {
      case ObjectValue object ->
          old instanceof ObjectValue before && areMembersUnchanged(object, before, schema);
      case ListValue list when schema.has(SchemaNode.LIST_MAP) ->
          old instanceof ListValue before && areItemsUnchanged(list, before, schema);
      default -> value.equals(old);
    };
  }

  private static boolean areMembersUnchanged(
      ObjectValue object, ObjectValue old, SchemaNode schema) {
    boolean same = object.size() == old.size();
    for (int i = 0; same && i < object.size(); i++) {
      SchemaNode inner = schema.member(object.nameAt(i));
      Value before = oldMember(old, object.nameAt(i), inner);
      same = inner != null && before != null && isUnchanged(object.valueAt(i), before, inner);
    }
    return same;
  }

  private static boolean areItemsUnchanged(ListValue list, ListValue old, SchemaNode schema) {
    SchemaNode items = schema.items();
    OldItems oldItems = oldItems(schema, old);
    boolean same = list.size() == old.size();
    for (int i = 0; same && i < list.size(); i++) {
      Value before = oldItems.matching(list.get(i));
      same = before != null && items != null && isUnchanged(list.get(i), before, items);
    }
    return same;
  }
}
