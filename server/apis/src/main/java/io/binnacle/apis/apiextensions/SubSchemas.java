package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the schemas within an OpenAPI schema.
final class SubSchemas {
  private SubSchemas() {}

  /// Returns the schema of a list's items.
  static Optional<ValidatedField> itemSchema(ValidatedField schema) {
    return Optional.of(schema.field("items")).filter(SubSchemas::isSchema);
  }

  /// Returns the schema of a map's values.
  static Optional<ValidatedField> valueSchema(ValidatedField schema) {
    return Optional.of(schema.field("additionalProperties")).filter(SubSchemas::isSchema);
  }

  /// Returns the schemas in a map such as `properties`, sorted by name.
  static List<ValidatedField> entries(ValidatedField schemas) {
    return new TreeSet<>(schemas.keys()).stream().map(schemas::entry).toList();
  }

  static boolean isSchema(ValidatedField part) {
    return part.value().filter(ObjectValue.class::isInstance).isPresent();
  }

  /// Whether `items` is a list of schemas, one for each position.
  static boolean hasPositionalItems(ValidatedField schema) {
    return schema
        .field("items")
        .value()
        .filter(items -> items instanceof ListValue list && !list.isEmpty())
        .isPresent();
  }

  /// Whether a schema, or any schema within it, satisfies a predicate.
  static boolean anyMatch(ObjectValue schema, Predicate<ValidatedField> predicate) {
    ValidatedField root = ValidatedField.ignoringErrors(schema);
    return predicate.test(root)
        || within(root).anyMatch(inner -> anyMatch(inner.object(), predicate));
  }

  private static Stream<ValidatedField> within(ValidatedField schema) {
    List<ValidatedField> inner = new ArrayList<>();
    inner.add(schema.field("items"));
    inner.addAll(schema.field("items").items());
    for (String list : List.of("allOf", "anyOf", "oneOf")) {
      inner.addAll(schema.field(list).items());
    }
    inner.add(schema.field("not"));
    inner.add(schema.field("additionalProperties"));
    inner.add(schema.field("additionalItems"));
    for (String map : List.of("properties", "patternProperties", "definitions", "dependencies")) {
      inner.addAll(entries(schema.field(map)));
    }
    return inner.stream().filter(SubSchemas::isSchema);
  }

  /// Returns the schemas of all versions of a CustomResourceDefinition.
  ///
  /// @param crd the CRD in the internal version
  static Stream<ObjectValue> ofVersions(ObjectValue crd) {
    ValidatedField spec = ValidatedField.ignoringErrors(crd).field("spec");
    return Stream.concat(
            Stream.of(spec.field("validation")),
            spec.field("versions").items().stream().map(version -> version.field("schema")))
        .map(validation -> validation.field("openAPIV3Schema"))
        .filter(ValidatedField::isPresent)
        .map(ValidatedField::object);
  }
}
