package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.PathElement.FieldName;
import org.jspecify.annotations.Nullable;

/// Adapts a stored field set to a schema that has changed since, as `ReconcileFieldSetWithSchema`
/// of structured-merge-diff does. A manager that owns parts of a map or list that is now atomic
/// owns all of it; otherwise another manager could replace those parts without a conflict.
final class AtomicFields {
  private AtomicFields() {}

  /// Returns the set with each atomic value in place of the fields below it. This runs for every
  /// manager on every write, so it returns the same instance if nothing changes.
  ///
  /// @param type the type of the value to which the set belongs
  static FieldSet collapse(FieldSet set, TypeDef type) {
    FieldSet result = set;
    for (int i = 0; i < set.parentCount(); i++) {
      PathElement parent = set.parentAt(i);
      TypeDef inner = typeAt(type, parent);
      if (inner == null) {
        continue;
      }
      FieldSet below = set.childAt(i);
      boolean atomic = isAtomic(inner);
      FieldSet collapsed = atomic ? FieldSet.EMPTY : collapse(below, inner);
      if (!Values.identical(collapsed, below)) {
        FieldSet.Builder replacement = new FieldSet.Builder().addBelow(parent, collapsed);
        if (atomic || set.hasMember(parent)) {
          replacement.addMember(parent);
        }
        result = result.recursiveDifference(FieldSet.of(parent)).union(replacement.build());
      }
    }
    return result;
  }

  /// Returns null if the schema no longer has the element.
  private static @Nullable TypeDef typeAt(TypeDef type, PathElement element) {
    if (element instanceof FieldName(String name)) {
      TypeDef.MapDef map = type.asMap();
      return map == null ? null : map.member(name);
    }
    TypeDef.ListDef list = type.asList();
    return list == null ? null : list.element();
  }

  /// An untyped value counts as a map, whatever it holds.
  private static boolean isAtomic(TypeDef type) {
    TypeDef.MapDef map = type.asMap();
    TypeDef.ListDef list = type.asList();
    return map != null ? map.atomic() : list != null && list.atomic();
  }
}
