package io.binnacle.servertests.amplification;

import io.binnacle.apimachinery.builtin.BuiltInEnums;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.AnySchema;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;

/// The simplest valid value of each field: from `examples.yaml`, or else from its schema.
final class Examples {
  private static final ObjectValue LISTED = read("examples.yaml");
  private static final Map<String, List<String>> ENUMS =
      BuiltInEnums.of(KubernetesRelease.LATEST.defaults().version());

  private Examples() {}

  static ObjectValue read(String resource) {
    try {
      return (ObjectValue) YamlReader.parse(JarResource.text(Examples.class, resource)).value();
    } catch (MalformedException e) {
      throw new AssertionError(resource, e);
    }
  }

  static List<String> enumValues(StructSchema owner, Field field) {
    return ENUMS.getOrDefault(owner.name() + "." + field.name(), field.enumValues());
  }

  static Value of(StructSchema owner, Field field) {
    String text = enumValues(owner, field).stream().findFirst().orElse("a");
    return LISTED
        .get(owner.goName() + "." + field.name())
        .or(() -> LISTED.get(field.name()))
        .orElseGet(() -> of(field.schema(), text));
  }

  private static Value of(Schema schema, String text) {
    return switch (schema) {
      case StructSchema struct -> ofStruct(struct);
      case ListSchema list -> ListValue.of(of(list.element(), text));
      case MapSchema map ->
          ObjectValue.of(
              map.value().equals(new ScalarSchema(ScalarType.QUANTITY)) ? "example.com/a" : "a",
              of(map.value(), text));
      case AnySchema _ -> ObjectValue.of("a", Value.of(text));
      case ScalarSchema scalar ->
          switch (scalar.type()) {
            case STRING -> Value.of(text);
            case BOOLEAN -> Value.of(false);
            case INT32, INT64, DOUBLE, INT_OR_STRING -> Value.of(1);
            case BYTES -> Value.of("aaaa");
            case QUANTITY -> Value.of("1");
            case TIME -> Value.of("2001-01-01T00:00:00Z");
            case MICRO_TIME -> Value.of("2001-01-01T00:00:00.000000Z");
            case DURATION -> Value.of("1s");
          };
    };
  }

  private static ObjectValue ofStruct(StructSchema struct) {
    ObjectValue.Builder object = ObjectValue.builder();
    for (Field field : struct.fields()) {
      if (field.required()) {
        object.put(field.name(), of(struct, field));
      }
    }
    LISTED.object(struct.goName()).ifPresent(object::putAll);
    return object.build();
  }
}
