package io.binnacle.structural;

import io.binnacle.cel.value.ValueSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The rules of a schema and of the schemas within it. Inner schemas without rules are left out.
/// Immutable and thread-safe.
///
/// @param schema the schema of the values
/// @param valueSchema converts the values to CEL values; empty if this schema has no rules
/// @param rules the rules of this schema, in their order
/// @param parts the rules for parts of the values
/// @param allOf the rules of the schemas in `allOf`
record RuleNode(
    SchemaNode schema,
    Optional<ValueSchema> valueSchema,
    List<ValidationRule> rules,
    Map<SchemaStep, RuleNode> parts,
    List<RuleNode> allOf) {

  /// Returns the JSON type of the values; empty for `x-kubernetes-int-or-string`.
  String type() {
    return schema.type();
  }

  /// Returns the rules of a property; null if there are none.
  @Nullable RuleNode property(String name) {
    return parts.get(SchemaStep.property(name));
  }

  /// Returns the rules of a list's items; null if there are none.
  @Nullable RuleNode items() {
    return parts.get(SchemaStep.ITEMS);
  }

  /// Returns the rules of a map's values; null if there are none.
  @Nullable RuleNode additional() {
    return parts.get(SchemaStep.VALUES);
  }

  /// Returns whether a rule of this schema compares with the old value.
  boolean usesOldSelf() {
    return rules.stream().anyMatch(ValidationRule::usesOldSelf);
  }

  boolean isEmpty() {
    return rules.isEmpty() && parts.isEmpty() && allOf.isEmpty();
  }
}
