package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks that a schema is structural: fields are specified outside of `allOf`, `anyOf`, `oneOf`
/// and `not`, which only restrict values.
final class StructuralRules {
  static final String INT_OR_STRING = "x-kubernetes-int-or-string";
  static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";

  /// The types of an `x-kubernetes-int-or-string`, which `anyOf` may repeat.
  static final Value INT_OR_STRING_ANY_OF =
      ListValue.of(
          ObjectValue.of("type", Value.of("integer")), ObjectValue.of("type", Value.of("string")));

  private StructuralRules() {}

  /// Validates a schema and reports its errors, sorted by message.
  static void check(ValidatedField schema) {
    if (QuickStructuralCheck.passes(schema.object())) {
      return;
    }
    List<FieldError> errors = new ArrayList<>();
    SchemaSite.forEach(schema.collectingErrorsIn(errors), StructuralKeywordRules::check);
    errors.sort(Comparator.comparing(FieldError::toString));
    errors.forEach(schema::report);
  }

  /// Returns the reason why a schema cannot be converted to a structural one; empty if it can.
  static Optional<String> conversionError(ValidatedField schema) {
    return QuickStructuralCheck.passes(schema.object())
        ? Optional.empty()
        : findConversionError(schema);
  }

  private static Optional<String> findConversionError(ValidatedField schema) {
    for (String member : List.of("id", "$schema", "$ref", "patternProperties", "dependencies")) {
      if (!schema.field(member).isEmpty()) {
        return unsupported(member.equals("$schema") ? "schema" : member);
      }
    }
    if (schema.field("additionalItems").isPresent()) {
      return unsupported("additionalItems");
    }
    if (!schema.field("definitions").isEmpty()) {
      return unsupported("definitions");
    }
    List<ValidatedField> inner = new ArrayList<>();
    inner.add(schema.field("not"));
    for (String keyword : List.of("allOf", "anyOf", "oneOf")) {
      inner.addAll(schema.field(keyword).items());
    }
    Optional<String> first = firstConversionError(inner);
    if (first.isPresent()) {
      return first;
    }
    if (schema.field(PRESERVE).isPresent() && !schema.field(PRESERVE).isTrue()) {
      return Optional.of(
          "internal error: 'x-kubernetes-preserve-unknown-fields' must be true or undefined");
    }
    if (SubSchemas.hasPositionalItems(schema)) {
      return Optional.of("OpenAPIV3Schema 'items' must be a schema, but is an array");
    }
    List<ValidatedField> structure = new ArrayList<>();
    structure.add(schema.field("items"));
    structure.addAll(SubSchemas.entries(schema.field("properties")));
    structure.add(schema.field("additionalProperties"));
    return firstConversionError(structure);
  }

  private static Optional<String> unsupported(String member) {
    return Optional.of("OpenAPIV3Schema '" + member + "' is not supported");
  }

  private static Optional<String> firstConversionError(List<ValidatedField> schemas) {
    // A stream would need too much stack for the deepest schemas that are accepted.
    for (ValidatedField schema : schemas) {
      Optional<String> conversionError =
          SubSchemas.isSchema(schema) ? findConversionError(schema) : Optional.empty();
      if (conversionError.isPresent()) {
        return conversionError;
      }
    }
    return Optional.empty();
  }
}
