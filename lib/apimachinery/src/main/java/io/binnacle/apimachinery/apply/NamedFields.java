package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.PathElement.FieldName;
import org.jspecify.annotations.Nullable;

/// Adds the fields that a field set only implies, as `EnsureNamedFieldsAreMembers` of
/// structured-merge-diff does. A set with `.spec.replicas` usually omits `.spec`, since a struct
/// always has its fields. Code that removes the fields of a set needs both.
final class NamedFields {
  private NamedFields() {}

  /// Adds the struct fields that have members below them but are not members themselves.
  ///
  /// @param type the type of the value to which the set belongs; null if unknown
  static FieldSet ensureMembers(FieldSet set, @Nullable TypeDef type) {
    if (set.isEmpty()) {
      return set;
    }
    TypeDef.MapDef map = type == null ? null : type.asMap();
    TypeDef.ListDef list = type == null ? null : type.asList();
    FieldSet.Builder result = new FieldSet.Builder();
    set.members().forEach(result::addMember);
    for (int i = 0; i < set.parentCount(); i++) {
      PathElement parent = set.parentAt(i);
      TypeDef below = null;
      if (parent instanceof FieldName(String name) && map != null) {
        if (map.field(name) != null) {
          result.addMember(parent);
        }
        below = map.member(name);
      } else if (parent instanceof PathElement.Key && list != null) {
        below = list.element();
      }
      result.addBelow(parent, ensureMembers(set.childAt(i), below));
    }
    return result.build();
  }
}
