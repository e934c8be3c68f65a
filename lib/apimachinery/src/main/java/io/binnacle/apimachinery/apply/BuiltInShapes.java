package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Shape.Dynamic;
import io.binnacle.apimachinery.apply.Shape.Leaf;
import io.binnacle.apimachinery.apply.Shape.ListShape;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.Shape.Property;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Derives shapes from the schemas of built-in kinds, and caches them. Thread-safe.
public final class BuiltInShapes {
  private final Map<StructSchema, ObjectShape> structs = new ConcurrentHashMap<>();

  /// Returns the shape of a kind, or of another struct such as `ObjectMeta`.
  public ObjectShape of(StructSchema struct) {
    return structs.computeIfAbsent(struct, _ -> create(struct, struct.atomic()));
  }

  private ObjectShape create(StructSchema struct, boolean atomic) {
    // In OpenAPI, an object without properties is free-form.
    Shape others = struct.fields().isEmpty() ? Dynamic.ANY : Leaf.UNDECLARED;
    return new ObjectShape(
        () -> struct.fields().stream().map(this::property).toList(), others, atomic);
  }

  private Property property(Field field) {
    Shape shape =
        field.granular() && field.schema() instanceof StructSchema granular
            ? create(granular, /* atomic= */ false)
            : of(field.schema());
    return Property.named(field.name(), shape, defaultValue(field));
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

  private Shape of(Schema schema) {
    return switch (schema) {
      case ScalarSchema(ScalarType type) -> scalar(type);
      case StructSchema struct -> of(struct);
      case MapSchema(Schema value, boolean atomic) -> new ObjectShape(List::of, of(value), atomic);
      case ListSchema(Schema element, ListType type, List<String> keys) ->
          new ListShape(of(element), type == ListType.ATOMIC || type == ListType.UNSPECIFIED, keys);
      case AnySchema(boolean objectOnly) -> objectOnly ? Dynamic.ANY_ATOMIC : Dynamic.ANY;
    };
  }

  private static Leaf scalar(ScalarType type) {
    return switch (type) {
      case STRING, BYTES, DURATION -> Leaf.STRING;
      case INT32, INT64, DOUBLE -> Leaf.NUMBER;
      case BOOLEAN -> Leaf.BOOLEAN;
      case QUANTITY, INT_OR_STRING, TIME, MICRO_TIME -> Leaf.SCALAR;
    };
  }
}
