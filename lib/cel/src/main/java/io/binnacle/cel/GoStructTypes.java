package io.binnacle.cel;

import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.cel.value.EscapedName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Converts the Go types of built-in kinds to CEL types, as upstream's `SchemaDeclType` converts
/// their OpenAPI schemas. The types have no limits: they only serve to check expressions. Each
/// instance converts one type, on one thread.
public final class GoStructTypes {
  /// The structs around the current field. A struct that contains itself becomes an empty object
  /// there.
  private final Deque<StructSchema> path = new ArrayDeque<>();

  private GoStructTypes() {}

  /// Returns the CEL type of a struct.
  public static DeclaredType.ObjectType of(StructSchema struct) {
    return new GoStructTypes().convert(struct);
  }

  private DeclaredType.ObjectType convert(StructSchema struct) {
    Map<String, DeclaredType> fields = new HashMap<>();
    if (!path.contains(struct)) {
      path.push(struct);
      for (Field field : struct.fields()) {
        Optional<DeclaredType> type = convert(field.schema());
        EscapedName.of(field.name())
            .ifPresent(name -> type.ifPresent(known -> fields.put(name, known)));
      }
      path.pop();
    }
    return DeclaredType.ObjectType.of("", fields);
  }

  /// Returns the CEL type; empty if upstream's type checker does not know such fields.
  private Optional<DeclaredType> convert(Schema schema) {
    return switch (schema) {
      case ScalarSchema(ScalarType type) -> convert(type);
      case StructSchema struct -> Optional.of(convert(struct));
      case ListSchema list ->
          convert(list.element()).map(element -> new DeclaredType.ListType(element, -1));
      case MapSchema map ->
          convert(map.value())
              .map(value -> new DeclaredType.MapType(ScalarTypes.STRING, value, -1));
      case AnySchema(boolean objectOnly) ->
          objectOnly ? Optional.of(DeclaredType.ObjectType.of("", Map.of())) : Optional.empty();
    };
  }

  private static Optional<DeclaredType> convert(ScalarType type) {
    return switch (type) {
      case STRING, DURATION -> Optional.of(ScalarTypes.STRING);
      case BOOLEAN -> Optional.of(ScalarTypes.BOOL);
      case INT32, INT64 -> Optional.of(ScalarTypes.INT);
      case DOUBLE -> Optional.of(ScalarTypes.DOUBLE);
      case BYTES -> Optional.of(ScalarTypes.BYTES);
      case INT_OR_STRING -> Optional.of(ScalarTypes.DYN);
      case TIME, MICRO_TIME -> Optional.of(ScalarTypes.TIMESTAMP);
      // OpenAPI gives quantities two types, which upstream does not convert.
      case QUANTITY -> Optional.empty();
    };
  }
}
