package io.binnacle.structural;

import io.binnacle.spi.value.Value;
import java.util.List;

/// Keywords of a schema that restrict values without describing their structure. Limits that the
/// schema does not set have values that allow everything.
sealed interface Constraint {

  /// The position of this check among those of kube-openapi's validator, which reports errors in
  /// this order.
  int order();

  /// `anyOf`: at least one schema must match.
  record AnyOf(List<SchemaNode> schemas) implements Constraint {
    @Override
    public int order() {
      return 0;
    }
  }

  /// `oneOf`: exactly one schema must match.
  record OneOf(List<SchemaNode> schemas) implements Constraint {
    @Override
    public int order() {
      return 1;
    }
  }

  /// `allOf`: all schemas must match.
  record AllOf(List<SchemaNode> schemas) implements Constraint {
    @Override
    public int order() {
      return 2;
    }
  }

  /// `not`: the schema must not match.
  record Not(SchemaNode schema) implements Constraint {
    @Override
    public int order() {
      return 3;
    }
  }

  /// The limits of a string's length in characters, and the regular expression that the string must
  /// match; the expression is empty if there is none.
  record Text(long minLength, long maxLength, String pattern) implements Constraint {
    @Override
    public int order() {
      return 4;
    }
  }

  /// The limits of a number; NaN if absent.
  record Range(
      double multipleOf,
      double minimum,
      boolean exclusiveMinimum,
      double maximum,
      boolean exclusiveMaximum)
      implements Constraint {
    @Override
    public int order() {
      return RANGE;
    }
  }

  /// The position of [Range]. Just before it the validator checks the format of a string, and
  /// whether a number fits its type.
  int RANGE = 5;

  /// The position of [Items]. Just before it the validator checks each item of a list.
  int ITEMS = 6;

  /// The limits of the number of items of a list, and whether the items must be unique.
  record Items(long minItems, long maxItems, boolean unique) implements Constraint {
    @Override
    public int order() {
      return ITEMS;
    }
  }

  /// `enum`.
  record Enumeration(List<Value> values) implements Constraint {
    @Override
    public int order() {
      return 7;
    }
  }

  /// The limits of the number of members of an object.
  record Members(long minProperties, long maxProperties) implements Constraint {
    @Override
    public int order() {
      return 8;
    }
  }

  /// The position of [Required]. Just before it the validator checks each member of an object.
  int MEMBERS = 9;

  /// The members that an object must have.
  record Required(List<String> names) implements Constraint {
    @Override
    public int order() {
      return MEMBERS;
    }
  }
}
