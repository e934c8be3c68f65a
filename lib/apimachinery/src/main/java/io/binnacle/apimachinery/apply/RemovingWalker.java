package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes the fields of a set from an object, as `TypedValue.RemoveItems` of structured-merge-diff
/// does. An object or a list that becomes empty is replaced by null, and so is an atomic one, from
/// which no single fields can be removed.
final class RemovingWalker {
  private RemovingWalker() {}

  static Value remove(TypeDef type, Value value, FieldSet fields) throws SchemaMismatchException {
    if (fields.isEmpty()) {
      return value;
    }
    return switch (type.resolve(value)) {
      case TypeDef.ScalarDef _ -> value;
      case TypeDef.ListDef list -> removeFromList(list, value, fields);
      case TypeDef.MapDef map -> removeFromMap(map, value, fields);
      case TypeDef.UntypedDef _ -> throw new IllegalStateException("unresolved untyped value");
    };
  }

  private static Value removeFromList(TypeDef.ListDef list, Value value, FieldSet fields)
      throws SchemaMismatchException {
    if (!(value instanceof ListValue items) || items.isEmpty() || list.atomic()) {
      return NullValue.NULL;
    }
    List<Value> kept = new ArrayList<>(items.size());
    boolean changed = false;
    for (Value item : items) {
      PathElement element = list.pathElementOf(item);
      if (fields.hasMember(element)) {
        changed = true;
        continue;
      }
      FieldSet below = fields.below(element);
      Value rest = below.isEmpty() ? item : remove(list.element(), item, below);
      changed |= !Values.identical(rest, item);
      kept.add(rest);
    }
    if (kept.isEmpty()) {
      return NullValue.NULL;
    }
    return changed ? new ListValue(kept) : value;
  }

  private static Value removeFromMap(TypeDef.MapDef map, Value value, FieldSet fields)
      throws SchemaMismatchException {
    if (!(value instanceof ObjectValue object) || object.isEmpty() || map.atomic()) {
      return NullValue.NULL;
    }
    ObjectValue.Builder kept = ObjectValue.builder(object.size());
    boolean changed = false;
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      PathElement element = map.pathElementOf(name);
      if (fields.hasMember(element)) {
        changed = true;
        continue;
      }
      FieldSet below = fields.below(element);
      @Nullable TypeDef type = map.member(name);
      Value member = object.valueAt(i);
      Value rest = below.isEmpty() || type == null ? member : remove(type, member, below);
      changed |= !Values.identical(rest, member);
      kept.append(name, rest);
    }
    if (kept.size() == 0) {
      return NullValue.NULL;
    }
    return changed ? kept.build() : value;
  }
}
