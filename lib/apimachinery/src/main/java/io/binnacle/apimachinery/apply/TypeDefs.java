package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.PathElement.FieldName;
import io.binnacle.apimachinery.apply.TypeDef.MapDef.StructField;
import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.JsonPresence;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.ListSchema.ListType;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Derives the types of structured-merge-diff from the schemas of built-in kinds, and caches them.
/// Thread-safe.
public final class TypeDefs {
  private final Map<StructSchema, TypeDef.MapDef> structs = new ConcurrentHashMap<>();

  /// For untyped values that are replaced as a whole, such as `RawExtension` (`__untyped_atomic_`
  /// upstream).
  private final TypeDef untypedAtomic = new TypeDef.UntypedDef(/* atomic= */ true);

  /// For untyped values such as `JSON`, of which objects are merged by members and lists are
  /// replaced (`__untyped_deduced_` upstream).
  private final TypeDef untypedDeduced = new TypeDef.UntypedDef(/* atomic= */ false);

  /// Returns the type of the objects that a schema describes.
  public VersionConverter.ObjectType objectType(StructSchema schema) {
    return new VersionConverter.ObjectType(of(schema));
  }

  /// Returns the type of a struct, for types that contain it, as objects contain `ObjectMeta`.
  public TypeDef.MapDef of(StructSchema struct) {
    return structs.computeIfAbsent(
        struct, s -> TypeDef.MapDef.ofStruct(() -> fields(s), s.atomic()));
  }

  private Map<String, StructField> fields(StructSchema struct) {
    Map<String, StructField> fields = HashMap.newHashMap(struct.fields().size());
    for (Field field : struct.fields()) {
      TypeDef type =
          field.granular() && field.schema() instanceof StructSchema granular
              ? TypeDef.MapDef.ofStruct(() -> fields(granular), /* atomic= */ false)
              : of(field.schema());
      fields.put(
          field.name(), new StructField(new FieldName(field.name()), type, defaultValue(field)));
    }
    return fields;
  }

  /// Returns the default that OpenAPI publishes: the one in the comments of the Go type, or the
  /// zero value of a scalar that is always written.
  private static Optional<Value> defaultValue(Field field) {
    if (field.defaultValue().isPresent()
        || field.presence() != JsonPresence.ALWAYS
        || !(field.schema() instanceof ScalarSchema(ScalarType type))) {
      return field.defaultValue();
    }
    return switch (type) {
      case STRING -> Optional.of(new TextValue(""));
      case BOOLEAN -> Optional.of(BoolValue.FALSE);
      case INT32, INT64, DOUBLE -> Optional.of(NumberValue.of(0));
      case BYTES, QUANTITY, INT_OR_STRING, TIME, MICRO_TIME, DURATION -> Optional.empty();
    };
  }

  private TypeDef of(Schema schema) {
    return switch (schema) {
      case ScalarSchema(ScalarType type) -> scalar(type);
      case StructSchema struct -> of(struct);
      case MapSchema(Schema value, boolean atomic) -> TypeDef.MapDef.ofMembers(of(value), atomic);
      case ListSchema(Schema element, ListType type, List<String> keys) ->
          new TypeDef.ListDef(
              of(element), type == ListType.ATOMIC || type == ListType.UNSPECIFIED, keys);
      case AnySchema(boolean objectOnly) -> objectOnly ? untypedAtomic : untypedDeduced;
    };
  }

  private static TypeDef scalar(ScalarType type) {
    return switch (type) {
      case STRING, BYTES, DURATION -> new TypeDef.ScalarDef(TypeDef.ScalarKind.STRING);
      case INT32, INT64, DOUBLE -> new TypeDef.ScalarDef(TypeDef.ScalarKind.NUMERIC);
      case BOOLEAN -> new TypeDef.ScalarDef(TypeDef.ScalarKind.BOOLEAN);
      case QUANTITY, INT_OR_STRING, TIME, MICRO_TIME -> TypeDef.ScalarDef.UNTYPED;
    };
  }
}
