package io.binnacle.kernel.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.metadata.ObjectMetaRules;
import io.binnacle.kernel.metadata.ObjectNameRule;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.stream.Stream;

/// Validates the metadata of new objects of the built-in kinds. Upstream validates it before or
/// after all other fields, depending on the kind: there is a method for each of the two times.
public final class MetadataRules {
  private MetadataRules() {}

  /// Validates the metadata of a new object before its other fields, after its name has been
  /// generated. Returns no errors for kinds whose metadata only [#checkLast] validates.
  public static List<FieldError> validateCreate(ResourceDefinition definition, ObjectValue object) {
    ObjectNameRule rule = ObjectNameRule.of(definition.address().qualifiedResource());
    return rule == ObjectNameRule.CHECKED_LAST
        ? List.of()
        : ObjectMetaRules.errorsOnCreate(rule, definition.namespaced(), object);
  }

  /// Validates the metadata of a new object that has passed all other rules. Its name must be valid
  /// in a path. Returns no errors for kinds whose names [#validateCreate] has already checked by a
  /// rule that implies this.
  public static List<FieldError> checkLast(ResourceDefinition definition, ObjectValue object) {
    return switch (ObjectNameRule.of(definition.address().qualifiedResource())) {
      case CHECKED_LAST, BY_KIND_RULES, DECLARED_SUBDOMAIN ->
          ObjectMetaRules.errorsOnCreate(
              ObjectNameRule.PATH_SEGMENT, definition.namespaced(), object);
      case DNS_SUBDOMAIN, DNS_LABEL, DNS_1035_LABEL, PATH_SEGMENT -> List.of();
    };
  }

  /// Returns the fields `generateName` and `name` of an object, if they are set, for kinds whose
  /// own rules validate both.
  public static List<ValidatedField> nameFields(ValidatedField object) {
    return Stream.of("generateName", "name")
        .map(member -> object.field("metadata", member))
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
