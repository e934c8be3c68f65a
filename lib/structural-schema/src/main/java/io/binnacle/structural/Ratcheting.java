package io.binnacle.structural;

import io.binnacle.spi.value.Value;
import org.jspecify.annotations.Nullable;

/// Decides whether an update may keep a value that violates a rule, as upstream's
/// `ratchetingOptions`: it may if the value did not change. If the old object has no value in the
/// same place, it may if the enclosing value did not change. Immutable.
///
/// @param current the value and its old one; null if there is no old one
/// @param outer the nearest enclosing value that has an old one, and that old value; null if there
///   is none
record Ratcheting(@Nullable Change current, @Nullable Change outer) {
  /// For new objects, in which nothing may violate a rule.
  static final Ratcheting NONE = new Ratcheting(null, null);

  /// A value and the old one that corresponds to it.
  record Change(Value value, Value old, SchemaNode schema) {}

  static Ratcheting of(Value object, Value old, SchemaNode schema) {
    return new Ratcheting(new Change(object, old, schema), null);
  }

  /// Returns whether the value, or else the enclosing one, did not change.
  boolean isUnchanged() {
    Change change = current == null ? outer : current;
    return change != null && Correlation.isUnchanged(change.value(), change.old(), change.schema());
  }

  /// Returns the ratcheting for a member of the value.
  ///
  /// @param inner the schema of the member
  Ratcheting member(String name, Value value, SchemaNode inner) {
    if (current == null) {
      return this;
    }
    if (outer == null && (name.equals("apiVersion") || name.equals("kind"))) {
      // The old object was converted to the new one's version, so these fields always seem
      // unchanged.
      return NONE;
    }
    Value old = Correlation.oldMember(current.old(), name, inner);
    return new Ratcheting(old == null ? null : new Change(value, old, inner), current);
  }

  /// Returns the ratcheting for an item of the value, which is a list.
  ///
  /// @param old the old item with the same keys; null if there is none
  /// @param inner the schema of the items
  Ratcheting item(Value value, @Nullable Value old, SchemaNode inner) {
    return current == null
        ? this
        : new Ratcheting(old == null ? null : new Change(value, old, inner), current);
  }

  /// Returns the ratcheting for rules in `allOf`. Like upstream, it looks at the enclosing value
  /// only.
  Ratcheting allOf() {
    return new Ratcheting(null, outer);
  }
}
