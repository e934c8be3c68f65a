package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.GoUnicode;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.JoinedFormats;
import io.binnacle.apis.validation.StoredExpressions;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Validates the specification of a CustomResourceDefinition in the internal version, as
/// `validateCustomResourceDefinitionSpec` of Kubernetes does.
///
/// @param schemaOptions which rules apply to schemas
/// @param conversionRules the rules for the conversion
/// @param old the internal version of the stored CRD; empty for a new one
record CrdSpecRules(
    SchemaValidationOptions schemaOptions, ConversionRules conversionRules, ObjectValue old) {
  private static final int MAX_WARNING_LENGTH = 256;

  void check(ValidatedField spec) {
    ValidatedField group = spec.field("group");
    if (group.requireNonEmpty()) {
      List<String> errors = NameRules.dnsSubdomain(group.text());
      if (!errors.isEmpty()) {
        group.reportInvalid(String.join(",", errors));
      } else if (!group.text().contains(".")) {
        group.reportInvalid("should be a domain with at least one dot");
      }
    }
    ValidatedField scope = spec.field("scope");
    if (scope.requireNonEmpty()) {
      scope.requireOneOfStrings(List.of("Cluster", "Namespaced"));
    }
    boolean preservesUnknownFields = spec.field("preserveUnknownFields").isTrue();
    SchemaRules schemas =
        new SchemaRules(
            schemaOptionsFor(spec, preservesUnknownFields),
            new RuleCompilations(spec.features().version(), new StoredExpressions(old)),
            old.isEmpty());
    Set<String> unchanged = versionsWithUnchangedSchema(spec);
    checkVersions(spec, schemas, unchanged);
    ValidatedField names = spec.field("names");
    for (String name : List.of("plural", "singular", "kind", "listKind")) {
      names.field(name).requireNonEmpty();
    }
    CrdNameRules.check(names);
    boolean hasStatus =
        spec.field("subresources", "status").isPresent()
            || spec.field("versions").items().stream()
                .anyMatch(version -> version.field("subresources", "status").isPresent());
    schemas.check(
        spec.field("validation"), hasStatus, unchanged.contains(spec.field("version").text()));
    ColumnAndSubresourceRules.checkSubresources(spec.field("subresources"));
    spec.field("additionalPrinterColumns").items().forEach(ColumnAndSubresourceRules::checkColumn);
    ValidatedField oldSpec = spec.other(old).field("spec");
    checkSelectableFields(
        spec,
        spec.field("validation"),
        oldSpec,
        "may only be set when validations.schema is included");
    ValidatedField strategy = spec.field("conversion", "strategy");
    if (spec.field("conversion").isPresent() && !strategy.is("None") && preservesUnknownFields) {
      strategy.reportInvalidString("must be None if spec.preserveUnknownFields is true");
    }
    conversionRules.check(spec.field("conversion"));
  }

  /// Returns the rules for the schemas. Also reports versions without a schema, and defaults where
  /// unknown fields are preserved.
  private SchemaValidationOptions schemaOptionsFor(
      ValidatedField spec, boolean preservesUnknownFields) {
    boolean structural = schemaOptions.requireStructural() || !preservesUnknownFields;
    if (!spec.field("validation", "openAPIV3Schema").isPresent()) {
      for (ValidatedField version : spec.field("versions").items()) {
        ValidatedField schema = version.field("schema", "openAPIV3Schema");
        if (schema.isPresent()) {
          continue;
        }
        if (schemaOptions.requireSchema()) {
          schema.reportRequired();
        } else if (!preservesUnknownFields && version.field("served").isTrue()) {
          schema.reportRequired("because otherwise all fields are pruned");
        }
      }
    }
    ObjectValue whole = ObjectValue.of("spec", spec.object());
    if (SubSchemas.ofVersions(whole)
        .anyMatch(schema -> SchemaValidationOptions.usesKeyword(schema, "default"))) {
      structural = true;
      if (preservesUnknownFields) {
        spec.field("preserveUnknownFields")
            .reportInvalid("must be false in order to use defaults in the schema");
      }
    }
    return structural
            || SubSchemas.ofVersions(whole).anyMatch(SchemaRules::usesStructuralExtensions)
        ? schemaOptions.withStructural()
        : schemaOptions;
  }

  /// Returns the versions for which the stored CRD has the same schema.
  private Set<String> versionsWithUnchangedSchema(ValidatedField spec) {
    Map<String, ObjectValue> before = schemasOf(spec.other(old).field("spec"));
    return schemasOf(spec).entrySet().stream()
        .filter(schema -> Objects.equals(schema.getValue(), before.get(schema.getKey())))
        .map(Map.Entry::getKey)
        .collect(HashTables.toSet());
  }

  /// The schema of each version; an empty schema when it has none.
  private static Map<String, ObjectValue> schemasOf(ValidatedField spec) {
    Map<String, ObjectValue> schemas = new HashMap<>();
    for (ValidatedField version : spec.field("versions").items()) {
      ValidatedField own = version.field("schema");
      schemas.putIfAbsent(
          version.field("name").text(),
          (own.isPresent() ? own : spec.field("validation")).object());
    }
    return schemas;
  }

  private void checkVersions(ValidatedField spec, SchemaRules schemas, Set<String> unchanged) {
    Map<String, ValidatedField> oldVersions =
        spec.other(old).field("spec", "versions").itemsByName();
    ValidatedField versions = spec.field("versions");
    boolean sharedSubresources =
        versions.items().stream().noneMatch(v -> v.field("subresources").isPresent());
    Set<String> names = new HashSet<>();
    boolean unique = true;
    int storageVersions = 0;
    for (ValidatedField version : versions.items()) {
      storageVersions += version.field("storage").isTrue() ? 1 : 0;
      unique &= names.add(version.field("name").text());
      version.field("name").checkString(JoinedFormats::dns1035Label);
      checkDeprecationWarning(version);
      ValidatedField subresources =
          sharedSubresources ? spec.field("subresources") : version.field("subresources");
      schemas.check(
          version.field("schema"),
          subresources.field("status").isPresent(),
          unchanged.contains(version.field("name").text()));
      ColumnAndSubresourceRules.checkSubresources(version.field("subresources"));
      version
          .field("additionalPrinterColumns")
          .items()
          .forEach(ColumnAndSubresourceRules::checkColumn);
      checkSelectableFields(
          version,
          version.field("schema", "openAPIV3Schema").isPresent()
              ? version.field("schema")
              : version.field("absent"), // No version has such a field.
          oldVersions.getOrDefault(version.field("name").text(), spec.other(ObjectValue.empty())),
          "may only be set when `version.schema.openAPIV3Schema` is not included");
    }
    if (!unique) {
      versions.reportInvalid(
          "must contain unique version names", GoStruct.CRD_VERSION.toJson(versions));
    }
    if (storageVersions != 1) {
      versions.reportInvalid(
          "must have exactly one version marked as storage version",
          GoStruct.CRD_VERSION.toJson(versions));
    }
    spec.field("version").checkIfNotEmpty(JoinedFormats::dns1035Label);
  }

  private static void checkSelectableFields(
      ValidatedField holder, ValidatedField schema, ValidatedField before, String noSchemaError) {
    ValidatedField fields = holder.field("selectableFields");
    if (fields.size() == 0) {
      return;
    }
    if (!schema.isPresent()) {
      fields.reportInvalid(noSchemaError, ValidatedField.NO_VALUE);
      return;
    }
    ValidatedField root = schema.field("openAPIV3Schema");
    Optional<String> conversionError = StructuralRules.conversionError(root);
    if (conversionError.isPresent()) {
      holder
          .field("schema", "openAPIV3Schema")
          .reportInvalid(conversionError.get(), ValidatedField.NO_VALUE);
      return;
    }
    SelectableFieldRules.check(
        fields,
        root.object(),
        SelectableFieldRules.mayKeepTooMany(fields, before.field("selectableFields")));
  }

  private static void checkDeprecationWarning(ValidatedField version) {
    ValidatedField warning = version.field("deprecationWarning");
    if (!warning.isPresent()) {
      return;
    }
    if (!version.field("deprecated").isTrue()) {
      warning.reportInvalid("can only be set for deprecated versions", warning.jsonText());
      return;
    }
    String text = warning.text();
    if (NameRules.bytes(text) > MAX_WARNING_LENGTH) {
      warning.reportInvalid("must be <= " + MAX_WARNING_LENGTH + " characters long");
    }
    if (text.isEmpty()) {
      warning.reportInvalid("must not be an empty string");
    }
    text.codePoints()
        .filter(c -> !GoUnicode.isPrint(c))
        .findFirst()
        .ifPresent(
            c ->
                warning.reportInvalid(
                    "must only contain printable UTF-8 characters; non-printable character found at"
                        + " index "
                        + byteIndex(text, c)));
  }

  private static int byteIndex(String text, int character) {
    return text.substring(0, text.indexOf(character)).getBytes(StandardCharsets.UTF_8).length;
  }
}
