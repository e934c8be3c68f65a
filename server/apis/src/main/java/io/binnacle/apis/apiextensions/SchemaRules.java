package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.structural.DefaultsValidator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Validates the OpenAPI schemas of CRDs.
final class SchemaRules {
  private static final Set<String> META_FIELDS = Set.of("metadata", "kind", "apiVersion");
  private static final List<String> KNOWN_TYPES =
      SchemaValidationOptions.TYPES.stream().sorted().toList();

  /// The common keywords. A schema that has no others is validated by fewer rules.
  private static final Set<String> COMMON_KEYWORDS =
      Set.of(
          "additionalProperties",
          "default",
          "description",
          "enum",
          "format",
          "items",
          "maxItems",
          "maxLength",
          "maximum",
          "minItems",
          "minLength",
          "minimum",
          "nullable",
          "pattern",
          "properties",
          "required",
          "type");

  private static final List<String> UNSUPPORTED_KEYWORDS =
      List.of("additionalItems", "patternProperties", "definitions", "dependencies", "$ref");
  private static final List<String> ROOT_FIELDS_WITH_STATUS =
      List.of(
          "Description",
          "Type",
          "Format",
          "Title",
          "Maximum",
          "ExclusiveMaximum",
          "Minimum",
          "ExclusiveMinimum",
          "MaxLength",
          "MinLength",
          "Pattern",
          "MaxItems",
          "MinItems",
          "UniqueItems",
          "MultipleOf",
          "Required",
          "Items",
          "Properties",
          "ExternalDocs",
          "Example",
          "XPreserveUnknownFields",
          "XValidations");

  /// What a schema may not have because of where it is.
  ///
  /// @param whyNoDefault why a default is forbidden; empty when it is allowed
  /// @param insideMeta whether the schema is within `metadata`, `kind` or `apiVersion` of an object
  private record Position(String whyNoDefault, boolean insideMeta) {
    static final Position FREE = new Position("", /* insideMeta= */ false);
  }

  private final SchemaValidationOptions options;
  private final RuleCompilations compilations;
  private final boolean isNewCrd;

  /// The paths of the current version's schemas that have CEL rules and other errors.
  private final Set<String> invalidWithRules = new HashSet<>();

  SchemaRules(SchemaValidationOptions options, RuleCompilations compilations, boolean isNewCrd) {
    this.isNewCrd = isNewCrd;
    this.compilations = compilations;
    this.options = options;
  }

  /// Validates the schema of one version, or the one that all versions have in common.
  ///
  /// @param validation the field that holds the schema
  /// @param hasStatus whether the subresource `status` is enabled
  /// @param unchanged whether the stored CRD has the same schema
  void check(ValidatedField validation, boolean hasStatus, boolean unchanged) {
    ValidatedField schema = validation.field("openAPIV3Schema");
    if (!schema.isPresent()) {
      return;
    }
    // An update may keep what a new CRD must not have.
    Optional<ValidatedCrdSchemas.Key> key =
        isNewCrd
            ? Optional.of(
                ValidatedCrdSchemas.Key.of(
                    schema.features(), options, hasStatus, schema.shownObject()))
            : Optional.empty();
    if (key.filter(ValidatedCrdSchemas::contains).isPresent()) {
      return;
    }
    List<FieldError> errors = errors(schema, hasStatus, unchanged);
    errors.forEach(validation::report);
    if (errors.isEmpty()) {
      key.ifPresent(ValidatedCrdSchemas::add);
    }
  }

  private List<FieldError> errors(ValidatedField schema, boolean hasStatus, boolean unchanged) {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField root = schema.collectingErrorsIn(errors);
    if (hasStatus) {
      checkRootWithStatus(root);
    }
    root.field("nullable").forbidIfTrue("nullable cannot be true at the root");
    Optional<String> conversionError = Optional.empty();
    boolean compilesRules = false;
    if (options.requireStructural()) {
      conversionError = StructuralRules.conversionError(root);
      int before = errors.size();
      if (conversionError.isEmpty()) {
        StructuralRules.check(root);
        if (errors.size() == before) {
          DefaultsValidator.errors(
                  root.features().version(),
                  root.path(),
                  root.object(),
                  options.requirePrunedDefaults())
              .forEach(root::report);
        }
        compilesRules = errors.size() == before;
      }
    }
    invalidWithRules.clear();
    checkSchema(root, /* root= */ true, Position.FREE);
    if (compilesRules) {
      new CelRuleCheck(compilations, !unchanged)
          .errors(root, invalidWithRules)
          .forEach(root::report);
    }
    if (errors.isEmpty()) {
      conversionError.ifPresent(error -> root.reportInvalid(error, ValidatedField.NO_VALUE));
    }
    return errors;
  }

  private static void checkRootWithStatus(ValidatedField schema) {
    KubernetesVersion version = schema.features().version();
    for (String member : GoStruct.SCHEMA.presentFields(schema.object(), version)) {
      if (member.equals("Type")) {
        if (!schema.field("type").is("object")) {
          schema
              .field("type")
              .reportInvalid(
                  "only \"object\" is allowed as the type at the root of the schema if the status"
                      + " subresource is enabled");
          return;
        }
      } else if (!ROOT_FIELDS_WITH_STATUS.contains(member)) {
        schema
            .withValue(GoStruct.SCHEMA.of(schema.object(), version))
            .reportInvalid(
                "only ["
                    + String.join(" ", ROOT_FIELDS_WITH_STATUS)
                    + "] fields are allowed at the root of the schema if the status subresource is"
                    + " enabled");
        return;
      }
    }
  }

  private void checkSchema(ValidatedField schema, boolean root, Position position) {
    List<FieldError> errors = new ArrayList<>();
    checkKeywords(schema.collectingErrorsIn(errors), root, position);
    errors.forEach(schema::report);
    if (!errors.isEmpty() && schema.field(RuledSchema.RULES).isPresent()) {
      invalidWithRules.add(schema.path());
    }
  }

  private void checkKeywords(ValidatedField schema, boolean root, Position position) {
    boolean onlyCommon = hasOnlyCommonKeywords(schema);
    if (onlyCommon) {
      checkTypeAndDefault(schema, position);
    } else {
      forbidUnsupported(schema, position);
      forbidUniqueItems(schema);
    }
    checkAdditionalProperties(schema, position);
    checkProperties(schema, root, position);
    if (!onlyCommon) {
      checkClauses(schema, position);
    }
    checkSchemaIfPresent(schema.field("items"), position);
    if (!onlyCommon) {
      checkOtherKeywords(schema, position);
    }
  }

  private static void forbidUniqueItems(ValidatedField schema) {
    schema
        .field("uniqueItems")
        .forbidIfTrue(
            "uniqueItems cannot be set to true since the runtime complexity becomes quadratic");
  }

  private static boolean hasOnlyCommonKeywords(ValidatedField schema) {
    ObjectValue keywords = schema.shownObject();
    boolean onlyCommon = !schema.field("type").is("null") && !SubSchemas.hasPositionalItems(schema);
    for (int i = 0; onlyCommon && i < keywords.size(); i++) {
      onlyCommon = COMMON_KEYWORDS.contains(keywords.nameAt(i));
    }
    return onlyCommon;
  }

  private void checkClauses(ValidatedField schema, Position position) {
    checkSchemaIfPresent(schema.field("not"), position);
    for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
      schema
          .field(keyword)
          .items()
          .forEach(clause -> checkSchema(clause, /* root= */ false, position));
    }
    SubSchemas.entries(schema.field("definitions"))
        .forEach(d -> checkSchema(d, /* root= */ false, position));
  }

  private void checkOtherKeywords(ValidatedField schema, Position position) {
    schema.field("items").items().forEach(item -> checkSchema(item, /* root= */ false, position));
    SubSchemas.entries(schema.field("dependencies"))
        .forEach(d -> checkSchemaIfPresent(d, position));
    ValidatedField preserve = schema.field("x-kubernetes-preserve-unknown-fields");
    if (preserve.isPresent() && !preserve.isTrue()) {
      preserve.reportInvalid("must be true or undefined");
    }
    ListTypeRules.check(schema, options);
    ExpressionRules.check(schema);
  }

  private void checkSchemaIfPresent(ValidatedField schema, Position position) {
    if (SubSchemas.isSchema(schema)) {
      checkSchema(schema, /* root= */ false, position);
    }
  }

  private void checkTypeAndDefault(ValidatedField schema, Position position) {
    ValidatedField type = schema.field("type");
    if (options.requireValidType() && !type.isEmpty()) {
      type.requireOneOfStrings(KNOWN_TYPES);
    }
    if (schema.field("default").isPresent() && !position.whyNoDefault().isEmpty()) {
      schema.field("default").reportForbidden(position.whyNoDefault());
    }
  }

  /// Reports keywords and values that are not supported, or not at this position.
  private void forbidUnsupported(ValidatedField schema, Position position) {
    checkTypeAndDefault(schema, position);
    schema.field("id").forbidIfNotEmpty("id is not supported");
    for (String member : UNSUPPORTED_KEYWORDS) {
      ValidatedField part = schema.field(member);
      boolean map = member.equals("patternProperties") || member.equals("definitions");
      if (map ? part.size() > 0 : part.isNotNil()) {
        part.reportForbidden(member + " is not supported");
      }
    }
    ValidatedField type = schema.field("type");
    if (type.is("null")) {
      type.reportForbidden("type cannot be set to null, use nullable as an alternative");
    }
    if (SubSchemas.hasPositionalItems(schema)) {
      schema.field("items").reportForbidden("items must be a schema object and not an array");
    }
    if (position.insideMeta() && schema.field("x-kubernetes-embedded-resource").isTrue()) {
      schema
          .field("x-kubernetes-embedded-resource")
          .reportForbidden("must not be used inside of resource meta");
    }
  }

  private void checkAdditionalProperties(ValidatedField schema, Position position) {
    ValidatedField additional = schema.field("additionalProperties");
    if (!additional.isPresent()) {
      return;
    }
    if (schema.field("properties").size() > 0 && !additional.isTrue()) {
      additional.reportForbidden("additionalProperties and properties are mutual exclusive");
    }
    checkSchemaIfPresent(
        additional,
        position.insideMeta()
            ? new Position(
                "must not be set inside additionalProperties applying to object metadata",
                /* insideMeta= */ true)
            : position);
  }

  private void checkProperties(ValidatedField schema, boolean root, Position position) {
    boolean resource = root || schema.field("x-kubernetes-embedded-resource").isTrue();
    ValidatedField properties = schema.field("properties");
    for (String name : new TreeSet<>(properties.keys())) {
      Position inner = position;
      if (resource && META_FIELDS.contains(name)) {
        String whyNoDefault =
            root ? "must not be set in top-level " + name : position.whyNoDefault();
        inner = new Position(whyNoDefault, /* insideMeta= */ true);
      }
      checkSchema(properties.entry(name), /* root= */ false, inner);
    }
  }

  /// Whether a schema uses extensions that only structural schemas may use.
  static boolean usesStructuralExtensions(ObjectValue schema) {
    return SubSchemas.anyMatch(
        schema,
        s ->
            s.field("x-kubernetes-embedded-resource").isTrue()
                || s.field("x-kubernetes-preserve-unknown-fields").isPresent()
                || s.field("x-kubernetes-int-or-string").isTrue()
                || s.field("x-kubernetes-list-map-keys").size() > 0
                || s.field("x-kubernetes-list-type").isPresent()
                || s.field("x-kubernetes-validations").size() > 0);
  }
}
