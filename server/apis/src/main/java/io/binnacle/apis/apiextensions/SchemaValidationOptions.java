package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.structural.DefaultsPruner;
import java.util.Set;
import java.util.function.Predicate;

/// Selects the rules for the schemas of a CustomResourceDefinition, like upstream's
/// `validationOptions`: an update need not comply with a rule that the stored CRD already violates.
///
/// @param requireSchema whether each version needs a schema
/// @param requireValidType whether types must be known
/// @param requireStructural whether schemas must be structural
/// @param requirePrunedDefaults whether unknown fields in defaults are errors
/// @param requireAtomicSetItems whether items of sets must be atomic
/// @param requireMapKeys whether keys of list maps must be required or have defaults
record SchemaValidationOptions(
    boolean requireSchema,
    boolean requireValidType,
    boolean requireStructural,
    boolean requirePrunedDefaults,
    boolean requireAtomicSetItems,
    boolean requireMapKeys) {
  static final Set<String> TYPES =
      Set.of("string", "number", "integer", "boolean", "array", "object");

  static SchemaValidationOptions forCreate() {
    return new SchemaValidationOptions(
        /* requireSchema= */ true,
        /* requireValidType= */ true,
        /* requireStructural= */ true,
        /* requirePrunedDefaults= */ true,
        /* requireAtomicSetItems= */ true,
        /* requireMapKeys= */ true);
  }

  /// @param old the internal version of the stored CRD
  static SchemaValidationOptions forUpdate(KubernetesVersion version, ObjectValue old) {
    ValidatedField spec = ValidatedField.ignoringErrors(old).field("spec");
    boolean complete =
        spec.field("validation", "openAPIV3Schema").isPresent()
            || spec.field("versions").items().stream()
                .allMatch(each -> each.field("schema", "openAPIV3Schema").isPresent());
    return new SchemaValidationOptions(
        complete,
        noneViolates(
            old, s -> !s.field("type").isEmpty() && !TYPES.contains(s.field("type").text())),
        SubSchemas.ofVersions(old).allMatch(SchemaValidationOptions::isStructural),
        SubSchemas.ofVersions(old)
            .noneMatch(
                s ->
                    usesKeyword(s, "default")
                        && isStructural(s)
                        && DefaultsPruner.hasUnprunedDefaults(version, s)),
        noneViolates(old, SchemaValidationOptions::hasNonAtomicSet),
        noneViolates(old, ListTypeRules::violatesKeyRules));
  }

  private static boolean noneViolates(ObjectValue crd, Predicate<ValidatedField> violates) {
    return SubSchemas.ofVersions(crd).noneMatch(schema -> SubSchemas.anyMatch(schema, violates));
  }

  static boolean usesKeyword(ObjectValue schema, String member) {
    return SubSchemas.anyMatch(schema, s -> s.field(member).isPresent());
  }

  static boolean isStructural(ObjectValue schema) {
    ValidatedField root = ValidatedField.ignoringErrors(schema);
    return StructuralRules.conversionError(root).isEmpty() && root.passes(StructuralRules::check);
  }

  private static boolean hasNonAtomicSet(ValidatedField schema) {
    return schema.field("x-kubernetes-list-type").is("set")
        && SubSchemas.itemSchema(schema).filter(item -> !ListTypeRules.isAtomic(item)).isPresent();
  }

  SchemaValidationOptions withStructural() {
    return new SchemaValidationOptions(
        requireSchema,
        requireValidType,
        /* requireStructural= */ true,
        requirePrunedDefaults,
        requireAtomicSetItems,
        requireMapKeys);
  }
}
