package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.schema.StructSchema;
import java.util.Optional;

/// The union types of `JSONSchemaProps`: their fields hold a value of either of two types. In JSON
/// the field has the value itself; in protobuf it has a message with one field for each type.
enum ProtobufUnion {
  /// `JSONSchemaPropsOrArray`: a schema (field 1) or a list of schemas (field 2).
  SCHEMAS,
  /// `JSONSchemaPropsOrBool`: a boolean (field 1) or a schema (field 2).
  BOOLEAN,
  /// `JSONSchemaPropsOrStringArray`: a schema (field 1) or a list of property names (field 2).
  NAMES;

  private static final String JSON_SCHEMA = ".JSONSchemaProps";

  /// Returns the union type of a field; empty for other fields.
  static Optional<ProtobufUnion> of(StructSchema struct, String field) {
    if (!struct.name().endsWith(JSON_SCHEMA)) {
      return Optional.empty();
    }
    return switch (field) {
      case "items" -> Optional.of(SCHEMAS);
      case "additionalItems", "additionalProperties" -> Optional.of(BOOLEAN);
      case "dependencies" -> Optional.of(NAMES);
      default -> Optional.empty();
    };
  }
}
