package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A schema within the schema of a version, with the role that it has there.
///
/// @param counterpart the field that must specify the values that this schema describes: the same
///   place outside of `allOf`, `anyOf`, `oneOf` and `not`. Kubernetes requires one only for the
///   clauses of the root, and not below one that is missing.
record SchemaSite(ValidatedField schema, Role role, Optional<ValidatedField> counterpart) {

  enum Role {
    ROOT,
    ITEM,
    /// A property, or the values of a map.
    FIELD,
    /// The first clause in the `allOf` of one of the above.
    FIRST_CLAUSE,
    /// Any other schema within `allOf`, `anyOf`, `oneOf` or `not`.
    CLAUSE
  }

  /// Visits the schema of a version and all schemas within it, in no particular order.
  static void forEach(ValidatedField root, Consumer<SchemaSite> visitor) {
    Deque<SchemaSite> waiting = new ArrayDeque<>();
    waiting.push(new SchemaSite(root, Role.ROOT, Optional.of(root)));
    while (!waiting.isEmpty()) {
      SchemaSite site = waiting.pop();
      visitor.accept(site);
      site.forEachPart(waiting::push);
      site.forEachClause(waiting::push);
    }
  }

  boolean isRoot() {
    return role == Role.ROOT;
  }

  /// Whether the schema may only restrict values that another schema specifies.
  boolean isClause() {
    return role == Role.FIRST_CLAUSE || role == Role.CLAUSE;
  }

  private void forEachPart(Consumer<SchemaSite> action) {
    if (SubSchemas.itemSchema(schema).isPresent()) {
      action.accept(part(Role.ITEM, outer -> outer.field("items")));
    }
    for (String name : schema.field("properties").keys()) {
      action.accept(part(Role.FIELD, outer -> outer.field("properties").entry(name)));
    }
    if (!isClause() && SubSchemas.valueSchema(schema).isPresent()) {
      action.accept(part(Role.FIELD, outer -> outer.field("additionalProperties")));
    }
  }

  private SchemaSite part(Role outsideClauses, UnaryOperator<ValidatedField> select) {
    return new SchemaSite(
        select.apply(schema),
        isClause() ? Role.CLAUSE : outsideClauses,
        isClause() ? specified().map(select) : Optional.empty());
  }

  private void forEachClause(Consumer<SchemaSite> action) {
    for (String keyword : List.of("allOf", "anyOf", "oneOf")) {
      List<ValidatedField> clauses = schema.field(keyword).items();
      if (keyword.equals("anyOf") && spellsOutIntOrString()) {
        continue;
      }
      for (int i = 0; i < clauses.size(); i++) {
        boolean isFirst = i == 0 && keyword.equals("allOf") && !isClause();
        action.accept(
            new SchemaSite(clauses.get(i), isFirst ? Role.FIRST_CLAUSE : Role.CLAUSE, specified()));
      }
    }
    if (SubSchemas.isSchema(schema.field("not"))) {
      action.accept(new SchemaSite(schema.field("not"), Role.CLAUSE, specified()));
    }
  }

  /// Whether `anyOf` is one of the two documented ways to repeat `x-kubernetes-int-or-string`.
  private boolean spellsOutIntOrString() {
    return role != Role.CLAUSE
        && schema.field("anyOf").value().equals(Optional.of(StructuralRules.INT_OR_STRING_ANY_OF));
  }

  private Optional<ValidatedField> specified() {
    return counterpart.filter(ValidatedField::isPresent);
  }
}
