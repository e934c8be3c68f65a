package io.binnacle.structural;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Keywords of a schema that restrict values without describing their structure. Limits that the
/// schema does not set have values that allow everything.
///
/// [SchemaCompiler] lists them in the order in which kube-openapi's validator reports their errors.
sealed interface Constraint {

  /// Returns whether this constraint and the later ones are checked after the content of a value:
  /// its format, items or members.
  default boolean followsContentOf(Value value) {
    return value instanceof ObjectValue
        ? this instanceof Required
        : this instanceof Range || this instanceof Items || this instanceof Enumeration;
  }

  /// `anyOf`: at least one schema must match.
  record AnyOf(List<SchemaNode> schemas) implements Constraint {}

  /// `oneOf`: exactly one schema must match.
  record OneOf(List<SchemaNode> schemas) implements Constraint {}

  /// `allOf`: all schemas must match.
  record AllOf(List<SchemaNode> schemas) implements Constraint {}

  /// `not`: the schema must not match.
  record Not(SchemaNode schema) implements Constraint {}

  /// The limits of a string's length in characters, and the regular expression that the string must
  /// match; the expression is empty if there is none.
  record Text(long minLength, long maxLength, String pattern) implements Constraint {}

  /// The limits of a number; NaN if absent.
  record Range(
      double multipleOf,
      double minimum,
      boolean exclusiveMinimum,
      double maximum,
      boolean exclusiveMaximum)
      implements Constraint {}

  /// The limits of the number of items of a list, and whether the items must be unique.
  record Items(long minItems, long maxItems, boolean unique) implements Constraint {}

  /// `enum`.
  record Enumeration(List<Value> values) implements Constraint {}

  /// The limits of the number of members of an object.
  record Members(long minProperties, long maxProperties) implements Constraint {}

  /// The members that an object must have.
  record Required(List<String> names) implements Constraint {}
}
