package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Normalizes the fields of `JSONSchemaProps` that hold a schema or something else: a list of
/// schemas, a boolean, or property names. Their Go types have decoders of their own, which drop
/// unknown fields without reporting them.
final class JsonSchemaPropsUnions {
  private static final Set<String> FIELDS =
      Set.of("items", "additionalItems", "additionalProperties", "dependencies");

  private JsonSchemaPropsUnions() {}

  static boolean isUnion(StructSchema owner, Field field) {
    return owner.isJsonSchemaProps() && FIELDS.contains(field.name());
  }

  /// @param schema the schema of `JSONSchemaProps`
  static Value normalize(Value value, Field field, StructSchema schema) throws IllTypedException {
    if (field.name().startsWith("additional")
        && !(value instanceof ObjectValue || value instanceof BoolValue)) {
      throw new IllTypedException("boolean or JSON schema expected");
    }
    if (!field.name().equals("dependencies")) {
      return normalizeUnion(value, schema);
    }
    ObjectValue.Builder normalized = ObjectValue.builder();
    if (!(value instanceof ObjectValue dependencies)) {
      return value;
    }
    for (String name : dependencies.names()) {
      normalized.put(name, normalizeUnion(dependencies.get(name).orElse(NullValue.NULL), schema));
    }
    return normalized.build();
  }

  private static Value normalizeUnion(Value value, StructSchema schema) throws IllTypedException {
    return switch (value) {
      case ObjectValue object -> ObjectNormalizer.normalize(object, schema).object();
      case ListValue list -> {
        List<Value> items = new ArrayList<>();
        for (Value item : list.items()) {
          items.add(normalizeUnion(item, schema));
        }
        yield new ListValue(items);
      }
      default -> value;
    };
  }
}
