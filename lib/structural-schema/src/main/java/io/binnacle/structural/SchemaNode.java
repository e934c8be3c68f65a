package io.binnacle.structural;

import io.binnacle.spi.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A schema in compact form: what decoding and validation need, without descriptions. Equal schemas
/// of a kind are one instance, so that inner schemas are compared by identity. Immutable and
/// thread-safe.
///
/// @param flags the flags below, combined
/// @param type the JSON type of the values; empty for any
/// @param format the format of the values; empty for any
/// @param names the names of the properties, sorted
/// @param properties their schemas, in the same order
/// @param items the schema of a list's items; null if there is none
/// @param additional the schema in `additionalProperties`; null if there is none, or a boolean
/// @param constraints the other constraints, in the order in which they are checked
/// @param mapKeys `x-kubernetes-list-map-keys`
/// @param defaultValue the default, in which its own defaults are set
@SuppressWarnings("ArrayRecordComponent") // Arrays are compact, and nobody changes them.
record SchemaNode(
    int flags,
    String type,
    String format,
    String[] names,
    SchemaNode[] properties,
    @Nullable SchemaNode items,
    @Nullable SchemaNode additional,
    Constraint[] constraints,
    List<String> mapKeys,
    Optional<Value> defaultValue) {
  // Flags for keywords of the schema, and for what it and the schemas within it contain.

  static final int NULLABLE = 1;

  static final int PRESERVES_UNKNOWN_FIELDS = 1 << 1;
  static final int EMBEDDED_RESOURCE = 1 << 2;

  /// `x-kubernetes-int-or-string`: values are integers or strings, whatever `type` is.
  static final int INT_OR_STRING = 1 << 3;

  /// `x-kubernetes-map-type: atomic`.
  static final int ATOMIC_MAP = 1 << 4;

  /// `x-kubernetes-list-type: set`.
  static final int SET = 1 << 5;

  /// `x-kubernetes-list-type: map`.
  static final int LIST_MAP = 1 << 6;

  /// `additionalProperties` is `true`.
  static final int ANY_ADDITIONAL = 1 << 7;

  /// `additionalProperties` is `false`.
  static final int NO_ADDITIONAL = 1 << 8;

  /// The schema, or one within it, has a default.
  static final int HAS_DEFAULTS = 1 << 9;

  /// The schema, or one within it, is an embedded resource.
  static final int HAS_EMBEDDED_RESOURCES = 1 << 10;

  /// The schema, or one within it, is a set or a list with keys.
  static final int HAS_UNIQUE_ITEMS = 1 << 11;

  /// The schema, or one within it, has `x-kubernetes-validations`. Rules in `allOf` do not count:
  /// upstream evaluates them only if there are others.
  static final int HAS_RULES = 1 << 12;

  /// The schema has a `format` other than `byte`, even one that validation ignores. Server-side
  /// apply then accepts any scalar.
  static final int FORMATTED = 1 << 13;

  /// Numbers, and the limits for them, need not fit the type and format of the schema.
  static final int UNSIZED_NUMBERS = 1 << 14;

  /// A value below a minimum size has its own type of error.
  static final int TOO_FEW_ERRORS = 1 << 15;

  /// The flags that a schema also gets from the schemas within it.
  static final int FROM_INNER =
      HAS_DEFAULTS | HAS_EMBEDDED_RESOURCES | HAS_UNIQUE_ITEMS | HAS_RULES;

  static final String[] NO_NAMES = {};
  static final SchemaNode[] NO_PROPERTIES = {};
  static final Constraint[] UNCONSTRAINED = {};

  /// Returns the same schema with a default.
  SchemaNode withDefault(Value value) {
    return new SchemaNode(
        flags | HAS_DEFAULTS,
        type,
        format,
        names,
        properties,
        items,
        additional,
        constraints,
        mapKeys,
        Optional.of(value));
  }

  /// Returns whether the schema has at least one of some flags.
  boolean has(int some) {
    return (flags & some) != 0;
  }

  int propertyCount() {
    return names.length;
  }

  String nameAt(int index) {
    return names[index];
  }

  SchemaNode propertyAt(int index) {
    return properties[index];
  }

  /// Returns the schema of a property; null if the schema does not specify it by name.
  @Nullable SchemaNode property(String name) {
    int index = names.length == 0 ? -1 : Arrays.binarySearch(names, name);
    return index < 0 ? null : properties[index];
  }

  /// Returns the schema of a member, be it a property or not; null if there is none.
  @Nullable SchemaNode member(String name) {
    SchemaNode property = property(name);
    return property == null ? additional : property;
  }

  /// Returns whether there is `additionalProperties`, be it a schema or a boolean.
  boolean specifiesAdditional() {
    return additional != null || has(ANY_ADDITIONAL | NO_ADDITIONAL);
  }

  /// Returns the default that replaces a null value. Returns null if the schema is nullable, so
  /// that the value stays, or if it has no default.
  @Nullable Value replacementOfNull() {
    return has(NULLABLE) ? null : defaultValue.orElse(null);
  }

  /// Ignores the default: no comparison depends on it, and it may be much larger than the schema,
  /// since inner defaults are set in it.
  @Override
  public boolean equals(Object other) {
    return other instanceof SchemaNode that
        && flags == that.flags
        && type.equals(that.type)
        && format.equals(that.format)
        && Arrays.equals(names, that.names)
        && sameInstances(properties, that.properties)
        && items == that.items
        && additional == that.additional
        && Arrays.equals(constraints, that.constraints)
        && mapKeys.equals(that.mapKeys);
  }

  /// Compares by identity, which suffices: equal inner schemas are the same instance.
  @SuppressWarnings("ReferenceEquality")
  private static boolean sameInstances(SchemaNode[] one, SchemaNode[] other) {
    boolean same = one.length == other.length;
    for (int i = 0; same && i < one.length; i++) {
      same = one[i] == other[i];
    }
    return same;
  }

  /// Leaves out the inner schemas, since the names of the properties distinguish most schemas.
  @Override
  public int hashCode() {
    int hash = 31 * flags + type.hashCode();
    hash = 31 * hash + format.hashCode();
    hash = 31 * hash + Arrays.hashCode(names);
    return 31 * hash + constraintsHash();
  }

  private int constraintsHash() {
    int hash = 0;
    for (Constraint constraint : constraints) {
      hash =
          31 * hash
              + switch (constraint) {
                case Constraint.AnyOf(List<SchemaNode> schemas) -> schemas.size();
                case Constraint.OneOf(List<SchemaNode> schemas) -> schemas.size();
                case Constraint.AllOf(List<SchemaNode> schemas) -> schemas.size();
                case Constraint.Not _ -> 1;
                default -> constraint.hashCode();
              };
    }
    return hash;
  }
}
