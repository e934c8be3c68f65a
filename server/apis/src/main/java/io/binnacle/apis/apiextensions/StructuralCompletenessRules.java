package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.TreeSet;

/// Checks that each property and list item that a schema restricts in `allOf`, `anyOf`, `oneOf` or
/// `not` is also specified outside of them, as `validateStructuralCompleteness` of Kubernetes 1.36
/// does.
final class StructuralCompletenessRules {
  private StructuralCompletenessRules() {}

  static void check(ValidatedField schema) {
    checkRestrictions(schema, schema);
  }

  /// Checks that `structure` specifies each property and list item that `restriction` restricts in
  /// its `allOf`, `anyOf`, `oneOf` and `not`.
  private static void checkRestrictions(ValidatedField restriction, ValidatedField structure) {
    if (SubSchemas.isSchema(restriction.field("not"))) {
      checkNested(restriction.field("not"), structure);
    }
    for (String keyword : List.of("allOf", "anyOf", "oneOf")) {
      restriction.field(keyword).items().forEach(clause -> checkNested(clause, structure));
    }
  }

  private static void checkNested(ValidatedField restriction, ValidatedField structure) {
    checkRestrictions(restriction, structure);
    SubSchemas.itemSchema(restriction)
        .ifPresent(item -> checkCounterpart(item, structure.field("items")));
    ValidatedField properties = restriction.field("properties");
    for (String name : new TreeSet<>(properties.keys())) {
      checkCounterpart(properties.entry(name), structure.field("properties").entry(name));
    }
  }

  /// @param structure the schema of the same property or list item outside of `allOf`, `anyOf`,
  ///   `oneOf` and `not`; absent if it is specified only within them
  private static void checkCounterpart(ValidatedField restriction, ValidatedField structure) {
    if (structure.isPresent()) {
      checkNested(restriction, structure);
    } else {
      structure.reportRequired("because it is defined in " + restriction.path());
    }
  }
}
