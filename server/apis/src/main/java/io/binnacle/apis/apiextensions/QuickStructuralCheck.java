package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;

/// A quick check that most structural schemas pass: those that use only common keywords, in the
/// usual way. Only the other schemas need the full check in [StructuralRules], which takes much
/// longer.
final class QuickStructuralCheck {
  private static final ObjectValue ANY_METADATA = ObjectValue.of("type", Value.of("object"));

  private QuickStructuralCheck() {}

  /// Returns whether the schema of a version is certainly structural. If not, it may still be.
  static boolean passes(ObjectValue schema) {
    return schema.text("type").orElse("").equals("object")
        && !schema.has("additionalProperties")
        && hasUsualMetadata(schema.object("properties").orElse(ObjectValue.empty()))
        && isUsual(schema);
  }

  private static boolean hasUsualMetadata(ObjectValue properties) {
    return isAbsentOrString(properties, "apiVersion")
        && isAbsentOrString(properties, "kind")
        && properties.get("metadata").orElse(ANY_METADATA).equals(ANY_METADATA);
  }

  private static boolean isAbsentOrString(ObjectValue properties, String name) {
    return !properties.has(name) || properties.text(name, "type").orElse("").equals("string");
  }

  private static boolean isUsual(ObjectValue schema) {
    boolean typed = false;
    boolean usual = true;
    for (int i = 0; usual && i < schema.size(); i++) {
      Value value = schema.valueAt(i);
      switch (schema.nameAt(i)) {
        case "type" -> {
          typed = true;
          usual =
              value instanceof TextValue(String type)
                  && !type.isEmpty()
                  && (!type.equals("array") || schema.has("items"));
        }
        case StructuralRules.INT_OR_STRING -> {
          typed = true;
          usual = value == BoolValue.TRUE && !schema.has(StructuralRules.PRESERVE);
        }
        case StructuralRules.PRESERVE -> {
          typed = true;
          usual = value == BoolValue.TRUE;
        }
        case "properties" ->
            usual = value instanceof ObjectValue properties && areUsual(properties);
        case "items", "additionalProperties" ->
            usual = value instanceof ObjectValue inner && isUsual(inner);
        case "anyOf" -> usual = value.equals(StructuralRules.INT_OR_STRING_ANY_OF);
        case "pattern" ->
            usual =
                value instanceof TextValue(String pattern)
                    && GoPattern.error(pattern).isEmpty()
                    && GoPattern.scriptOfSeveralWords(pattern).isEmpty();
        default -> usual = isUnrestricted(schema.nameAt(i));
      }
    }
    return usual && typed;
  }

  private static boolean areUsual(ObjectValue properties) {
    boolean usual = true;
    for (int i = 0; usual && i < properties.size(); i++) {
      usual = properties.valueAt(i) instanceof ObjectValue property && isUsual(property);
    }
    return usual;
  }

  /// Returns whether structural schemas may have any value for a keyword.
  private static boolean isUnrestricted(String keyword) {
    return switch (keyword) {
      case "default",
          "description",
          "enum",
          "example",
          "exclusiveMaximum",
          "exclusiveMinimum",
          "externalDocs",
          "format",
          "maxItems",
          "maxLength",
          "maxProperties",
          "maximum",
          "minItems",
          "minLength",
          "minProperties",
          "minimum",
          "multipleOf",
          "nullable",
          "required",
          "title",
          "uniqueItems",
          "x-kubernetes-list-map-keys",
          "x-kubernetes-list-type",
          "x-kubernetes-map-type",
          "x-kubernetes-validations" ->
          true;
      default -> false;
    };
  }
}
