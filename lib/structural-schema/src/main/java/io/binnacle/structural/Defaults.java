package io.binnacle.structural;

import io.binnacle.apimachinery.value.Subtrees;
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

  static Value set(Value value, SchemaNode schema) {
    return set(value, schema, NullValue.NULL);
  }

  /// @param known the [counterpart][Subtrees] of the value in an object that has its defaults
  static Value set(Value value, @Nullable SchemaNode schema, Value known) {
    if (schema == null || !schema.has(SchemaNode.HAS_DEFAULTS) || Subtrees.isSame(value, known)) {
      return value;
    }
    return switch (value) {
      case ObjectValue object -> setInObject(object, schema, known);
      case ListValue list -> setInList(list, schema.items(), known);
      default -> value;
    };
  }

  private static ObjectValue setInObject(ObjectValue object, SchemaNode schema, Value known) {
    ObjectValue.Builder changed = null;
    for (int i = 0; i < object.size(); i++) {
      Value value = object.valueAt(i);
      SchemaNode inner = schema.member(object.nameAt(i));
      Value result = setOrReplaceNull(value, inner, Subtrees.memberCounterpart(object, i, known));
      if (!Subtrees.isSame(result, value)) {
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

  private static ListValue setInList(ListValue list, @Nullable SchemaNode schema, Value known) {
    List<Value> changed = null;
    for (int i = 0; i < list.size(); i++) {
      Value result =
          setOrReplaceNull(list.get(i), schema, Subtrees.itemCounterpart(list, i, known));
      if (!Subtrees.isSame(result, list.get(i))) {
        changed = changed == null ? new ArrayList<>(list.items()) : changed;
        changed.set(i, result);
      }
    }
    return changed == null ? list : new ListValue(changed);
  }

  private static Value setOrReplaceNull(Value value, @Nullable SchemaNode schema, Value known) {
    if (value == NullValue.NULL && schema != null) {
      Value replacement = schema.replacementOfNull();
      return replacement == null ? value : replacement;
    }
    return set(value, schema, known);
  }
}
