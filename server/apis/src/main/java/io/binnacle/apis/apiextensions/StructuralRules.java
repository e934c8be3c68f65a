package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that a schema is structural, as `ValidateStructural` of Kubernetes 1.36 does: fields are
/// specified outside of `allOf`, `anyOf`, `oneOf` and `not`, which only restrict values.
final class StructuralRules {
  static final String INT_OR_STRING = "x-kubernetes-int-or-string";
  static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";
  private static final String EMBEDDED = "x-kubernetes-embedded-resource";

  /// The types of an `x-kubernetes-int-or-string`, which `anyOf` may repeat.
  static final Value INT_OR_STRING_ANY_OF =
      ListValue.of(
          ObjectValue.of("type", Value.of("integer")), ObjectValue.of("type", Value.of("string")));

  /// A keyword that is forbidden within `allOf`, `anyOf`, `oneOf` and `not`, and the error message
  /// for it.
  private record ForbiddenKeyword(String name, String message) {}

  private static final List<ForbiddenKeyword> FORBIDDEN_KEYWORDS =
      List.of(
          new ForbiddenKeyword("default", "must be undefined to be structural"),
          new ForbiddenKeyword("title", "must be empty to be structural"),
          new ForbiddenKeyword("description", "must be empty to be structural"),
          new ForbiddenKeyword("nullable", "must be false to be structural"),
          new ForbiddenKeyword(PRESERVE, "must be false to be structural"),
          new ForbiddenKeyword(EMBEDDED, "must be false to be structural"),
          new ForbiddenKeyword(INT_OR_STRING, "must be false to be structural"),
          new ForbiddenKeyword("x-kubernetes-list-map-keys", "must be empty to be structural"),
          new ForbiddenKeyword("x-kubernetes-list-type", "must be undefined to be structural"),
          new ForbiddenKeyword("x-kubernetes-map-type", "must be undefined to be structural"),
          new ForbiddenKeyword("x-kubernetes-validations", "must be empty to be structural"));
  private static final Set<String> FORBIDDEN_EVEN_IF_EMPTY =
      Set.of("default", "x-kubernetes-list-type", "x-kubernetes-map-type");

  /// The position of a schema, with the error message for a missing `type` there.
  private enum Level {
    ROOT("must not be empty at the root"),
    ITEM("must not be empty for specified array items"),
    FIELD("must not be empty for specified object fields");

    private final String missingType;

    Level(String missingType) {
      this.missingType = missingType;
    }
  }

  private StructuralRules() {}

  /// Validates a schema and reports its errors, sorted by message.
  static void check(ValidatedField schema) {
    if (QuickStructuralCheck.passes(schema.object())) {
      return;
    }
    List<FieldError> errors = new ArrayList<>();
    ValidatedField collected = schema.collectingErrorsIn(errors);
    checkInvariants(collected, Level.ROOT);
    StructuralCompletenessRules.check(collected);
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

  private static void checkInvariants(ValidatedField schema, Level level) {
    ValidatedField type = schema.field("type");
    if (type.is("array") && !schema.field("items").isPresent()) {
      schema.field("items").reportRequired("must be specified");
    }
    SubSchemas.itemSchema(schema).ifPresent(item -> checkInvariants(item, Level.ITEM));
    SubSchemas.entries(schema.field("properties"))
        .forEach(property -> checkInvariants(property, Level.FIELD));
    ValidatedField additional = schema.field("additionalProperties");
    if (additional.isPresent()) {
      if (level == Level.ROOT) {
        additional.reportForbidden("must not be used at the root");
      }
      SubSchemas.valueSchema(schema).ifPresent(values -> checkInvariants(values, Level.FIELD));
    }
    checkExtensions(schema);
    boolean skipAnyOf = Optional.of(INT_OR_STRING_ANY_OF).equals(schema.field("anyOf").value());
    List<ValidatedField> allOf = schema.field("allOf").items();
    boolean skipFirstAnyOf =
        !allOf.isEmpty()
            && Optional.of(INT_OR_STRING_ANY_OF).equals(allOf.getFirst().field("anyOf").value());
    checkRestrictions(schema, skipAnyOf, skipFirstAnyOf);
    checkType(schema, level);
    checkMetadata(schema, level);
  }

  private static void checkExtensions(ValidatedField schema) {
    if (!schema.field(INT_OR_STRING).isTrue()) {
      return;
    }
    for (String other : List.of(PRESERVE, EMBEDDED)) {
      if (schema.field(other).isTrue()) {
        schema.field(other).reportInvalid("must be false if x-kubernetes-int-or-string is true");
      }
    }
  }

  private static void checkType(ValidatedField schema, Level level) {
    ValidatedField type = schema.field("type");
    boolean embedded = schema.field(EMBEDDED).isTrue();
    String mustBeObject = "must be object if x-kubernetes-embedded-resource is true";
    if (embedded && type.requireNonEmpty(mustBeObject) && !type.is("object")) {
      type.reportInvalid(mustBeObject);
    } else if (!embedded
        && !schema.field(INT_OR_STRING).isTrue()
        && !schema.field(PRESERVE).isTrue()) {
      type.requireNonEmpty(level.missingType);
    }
    if (embedded && schema.field("additionalProperties").isPresent()) {
      schema
          .field("additionalProperties")
          .reportForbidden("must not be used if x-kubernetes-embedded-resource is set");
    }
    if (level == Level.ROOT && !type.isEmpty() && !type.is("object")) {
      type.reportInvalid("must be object at the root");
    }
  }

  private static void checkMetadata(ValidatedField schema, Level level) {
    boolean embedded = schema.field(EMBEDDED).isTrue();
    ValidatedField properties = schema.field("properties");
    boolean resource = level == Level.ROOT || embedded;
    for (String member : List.of("kind", "apiVersion")) {
      ValidatedField type = properties.entry(member).field("type");
      if (resource && properties.entry(member).isPresent() && !type.is("string")) {
        type.reportInvalidString("must be string");
      }
    }
    ValidatedField metadata = properties.entry("metadata");
    if (metadata.isPresent()) {
      ValidatedField type = metadata.field("type");
      if (resource && !type.is("object")) {
        type.reportInvalidString("must be object");
      }
      if (level == Level.ROOT && !specifiesOnlyNames(metadata)) {
        metadata.reportForbidden(
            "must not specify anything other than name and generateName, but metadata is implicitly"
                + " specified");
      }
    }
    if (embedded && !schema.field(PRESERVE).isTrue() && properties.size() == 0) {
      properties.reportRequired(
          "must not be empty if x-kubernetes-embedded-resource is true without"
              + " x-kubernetes-preserve-unknown-fields");
    }
  }

  private static boolean specifiesOnlyNames(ValidatedField metadata) {
    return Set.of("name", "generateName").containsAll(metadata.field("properties").keys())
        && Set.of("Type", "Default", "Properties")
            .containsAll(GoCrdStructs.presentFields(metadata.object()));
  }

  /// Checks the schemas in `allOf`, `anyOf`, `oneOf` and `not`, and the pattern.
  ///
  /// @param skipAnyOf whether `anyOf` is the standard one of `x-kubernetes-int-or-string`, which
  ///   may specify types
  /// @param skipFirstAnyOf whether the first schema in `allOf` has this `anyOf`
  private static void checkRestrictions(
      ValidatedField schema, boolean skipAnyOf, boolean skipFirstAnyOf) {
    if (!skipAnyOf) {
      schema.field("anyOf").items().forEach(clause -> checkNested(clause, /* skipAnyOf= */ false));
    }
    List<ValidatedField> allOf = schema.field("allOf").items();
    for (int i = 0; i < allOf.size(); i++) {
      checkNested(allOf.get(i), skipFirstAnyOf && i == 0);
    }
    schema.field("oneOf").items().forEach(clause -> checkNested(clause, /* skipAnyOf= */ false));
    if (SubSchemas.isSchema(schema.field("not"))) {
      checkNested(schema.field("not"), /* skipAnyOf= */ false);
    }
    ValidatedField pattern = schema.field("pattern");
    GoPattern.error(pattern.text())
        .ifPresent(
            error ->
                pattern.reportInvalid("must be a valid regular expression, but isn't: " + error));
  }

  /// Checks a schema that only restricts values, and so must not specify fields.
  private static void checkNested(ValidatedField schema, boolean skipAnyOf) {
    checkRestrictions(schema, skipAnyOf, /* skipFirstAnyOf= */ false);
    SubSchemas.itemSchema(schema).ifPresent(item -> checkNested(item, /* skipAnyOf= */ false));
    SubSchemas.entries(schema.field("properties"))
        .forEach(property -> checkNested(property, /* skipAnyOf= */ false));
    if (!schema.field("type").isEmpty()) {
      schema.field("type").reportForbidden("must be empty to be structural");
    }
    ValidatedField additional = schema.field("additionalProperties");
    if (SubSchemas.isSchema(additional) || additional.isTrue()) {
      additional.reportForbidden("must be undefined to be structural");
    }
    for (ForbiddenKeyword keyword : FORBIDDEN_KEYWORDS) {
      ValidatedField member = schema.field(keyword.name());
      if (FORBIDDEN_EVEN_IF_EMPTY.contains(keyword.name())
          ? member.isPresent()
          : !member.isEmpty()) {
        member.reportForbidden(keyword.message());
      }
    }
    ValidatedField metadata = schema.field("properties").entry("metadata");
    metadata.forbidIfPresent("must not be specified in a nested context");
  }
}
