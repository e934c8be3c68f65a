package io.binnacle.structural;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sets defaults in a value, as upstream's `defaulting.Default`: adds missing members for which the
/// schema has a default, and replaces nulls by the default where the schema is not nullable.
/// Unchanged values stay the same instances. Pure.
final class Defaults {
  private Defaults() {}

  static Value set(Value value, @Nullable SchemaNode schema) {
    if (schema == null || !schema.has(SchemaNode.HAS_DEFAULTS)) {
      return value;
    }
    return switch (value) {
      case ObjectValue object -> setInObject(object, schema);
      case ListValue list -> setInList(list, schema.items());
      default -> value;
    };
  }

  private static ObjectValue setInObject(ObjectValue object, SchemaNode schema) {
    ObjectValue.Builder changed = null;
    for (int i = 0; i < object.size(); i++) {
      Value value = object.valueAt(i);
      SchemaNode property = schema.property(object.nameAt(i));
      Value result = setOrReplaceNull(value, property == null ? schema.additional() : property);
      if (!same(result, value)) {
        changed = changed == null ? ObjectValue.builder(object.size() + 4).putAll(object) : changed;
        changed.put(object.nameAt(i), result);
      }
    }
    for (int i = 0; i < schema.propertyCount(); i++) {
      Value value = schema.propertyAt(i).defaultValue().orElse(null);
      if (value != null && !object.has(schema.nameAt(i))) {
        changed = changed == null ? ObjectValue.builder(object.size() + 4).putAll(object) : changed;
        changed.append(schema.nameAt(i), value);
      }
    }
    return changed == null ? object : changed.build();
  }

  private static ListValue setInList(ListValue list, @Nullable SchemaNode schema) {
    List<Value> changed = null;
    for (int i = 0; i < list.size(); i++) {
      Value result = setOrReplaceNull(list.get(i), schema);
      if (!same(result, list.get(i))) {
        changed = changed == null ? new ArrayList<>(list.items()) : changed;
        changed.set(i, result);
      }
    }
    return changed == null ? list : new ListValue(changed);
  }

  private static Value setOrReplaceNull(Value value, @Nullable SchemaNode schema) {
    if (value == NullValue.NULL && schema != null) {
      Value replacement = schema.replacementOfNull();
      return replacement == null ? value : replacement;
    }
    return set(value, schema);
  }

  /// Compares by identity, which suffices: values that did not change are the same instances.
  @SuppressWarnings("ReferenceEquality")
  private static boolean same(Value one, Value other) {
    return one == other;
  }
}
