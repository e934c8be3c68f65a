package io.binnacle.structural;

import io.binnacle.cel.value.ValueSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The rules of a schema and of the schemas within it, as upstream's `cel.Validator`. Inner schemas
/// without rules are left out. Immutable and thread-safe.
///
/// @param schema the schema of the values
/// @param type the JSON type of the values; empty for `x-kubernetes-int-or-string`
/// @param valueSchema converts the values to CEL values; empty if this schema has no rules
/// @param rules the rules of this schema, in their order
/// @param properties the rules of properties, by their names
/// @param items the rules of a list's items; null if there are none
/// @param additional the rules of the values of a map; null if there are none
/// @param allOf the rules of the schemas in `allOf`
record RuleNode(
    SchemaNode schema,
    String type,
    Optional<ValueSchema> valueSchema,
    List<ValidationRule> rules,
    Map<String, RuleNode> properties,
    @Nullable RuleNode items,
    @Nullable RuleNode additional,
    List<RuleNode> allOf) {

  /// Returns whether a rule of this schema compares with the old value.
  boolean usesOldSelf() {
    return rules.stream().anyMatch(ValidationRule::usesOldSelf);
  }

  boolean isEmpty() {
    return rules.isEmpty()
        && properties.isEmpty()
        && items == null
        && additional == null
        && allOf.isEmpty();
  }
}
