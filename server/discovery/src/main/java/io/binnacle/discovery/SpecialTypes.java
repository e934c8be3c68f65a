package io.binnacle.discovery;

import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.Optional;

/// The types with a special JSON encoding, such as `Quantity` and `Time`; OpenAPI has a schema for
/// each. Pure.
final class SpecialTypes {
  private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
  private static final String EXTENSIONS =
      "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.";

  /// The types of those fields of `JSONSchemaProps` that hold a schema or something else.
  private static final Map<String, String> UNION_FIELDS =
      Map.of(
          "items", EXTENSIONS + "JSONSchemaPropsOrArray",
          "additionalItems", EXTENSIONS + "JSONSchemaPropsOrBool",
          "additionalProperties", EXTENSIONS + "JSONSchemaPropsOrBool",
          "dependencies", EXTENSIONS + "JSONSchemaPropsOrStringArray");

  private SpecialTypes() {}

  /// Returns the name of a scalar type's schema; empty if it has none.
  static Optional<String> name(ScalarType type) {
    return switch (type) {
      case TIME -> Optional.of(META + "Time");
      case MICRO_TIME -> Optional.of(META + "MicroTime");
      case DURATION -> Optional.of(META + "Duration");
      case QUANTITY -> Optional.of("io.k8s.apimachinery.pkg.api.resource.Quantity");
      case INT_OR_STRING -> Optional.of("io.k8s.apimachinery.pkg.util.intstr.IntOrString");
      case STRING, BOOLEAN, INT32, INT64, DOUBLE, BYTES -> Optional.empty();
    };
  }

  /// Returns the name of the schema of a field that accepts any value, or any object if
  /// `objectOnly` is set.
  static String nameOfAny(String field, boolean objectOnly) {
    if (!objectOnly) {
      return UNION_FIELDS.getOrDefault(field, EXTENSIONS + "JSON");
    }
    return field.equals("fieldsV1")
        ? META + "FieldsV1"
        : "io.k8s.apimachinery.pkg.runtime.RawExtension";
  }

  /// Returns the schema of a type, without its description.
  static ObjectValue schema(String name, boolean isOpenApi3) {
    String typeName = name.substring(name.lastIndexOf('.') + 1);
    return switch (typeName) {
      case "Time", "MicroTime" ->
          ObjectValue.builder().put("type", "string").put("format", "date-time").build();
      case "Quantity" ->
          isOpenApi3 ? oneOf("string", "number") : ObjectValue.of("type", Value.of("string"));
      case "IntOrString" ->
          (isOpenApi3 ? oneOf("integer", "string") : ObjectValue.of("type", Value.of("string")))
              .with("format", Value.of("int-or-string"));
      case "Duration" -> ObjectValue.of("type", Value.of("string"));
      case "FieldsV1", "RawExtension", "Patch" -> ObjectValue.of("type", Value.of("object"));
      default -> ObjectValue.empty();
    };
  }

  private static ObjectValue oneOf(String first, String second) {
    return ObjectValue.of(
        "oneOf",
        ListValue.of(
            ObjectValue.of("type", Value.of(first)), ObjectValue.of("type", Value.of(second))));
  }
}
