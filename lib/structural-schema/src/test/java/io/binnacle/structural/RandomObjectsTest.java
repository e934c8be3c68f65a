package io.binnacle.structural;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Decodes and defaults random objects by random schemas. A new seed each time, which is printed;
/// `-Dseed=N` repeats it.
class RandomObjectsTest {
  private static final long SEED = TestRun.current().seed(RandomObjectsTest.class);
  private static final int SCHEMAS = 500;
  private static final int OBJECTS = 10;
  private static final List<String> NAMES = List.of("a", "b", "c", "d.e", "f");

  private final Random random = new Random(SEED);

  @Test
  void decodingAndDefaultingAreIdempotent() throws Exception {
    for (int i = 0; i < SCHEMAS; i++) {
      ObjectValue specification = schema(0);
      StructuralSchema schema =
          StructuralSchema.of(
              KubernetesRelease.DEFAULT.version(),
              ObjectValue.of("type", Value.of("object"))
                  .withAt(specification, "properties", "spec"),
              false);
      for (int j = 0; j < OBJECTS; j++) {
        ObjectValue object =
            ObjectValue.builder()
                .put("apiVersion", "example.com/v1")
                .put("kind", "Widget")
                .put("metadata", ObjectValue.of("name", Value.of("one")))
                .put("spec", value(specification, 0.05))
                .build();
        checkDecoding(schema, object);
      }
    }
  }

  private static void checkDecoding(StructuralSchema schema, ObjectValue object) throws Exception {
    ObjectValue decoded = schema.decode(object, ObjectValue.empty()).object();
    ObjectValue again = schema.decode(decoded, ObjectValue.empty()).object();
    assertThat(schema.decode(decoded, ObjectValue.empty()).unknownFields()).isEmpty();
    assertThat(again).isEqualTo(decoded);
    assertThat(again.get("spec").orElse(NullValue.NULL))
        .as("an unchanged part")
        .isSameAs(decoded.get("spec").orElse(NullValue.NULL));

    ObjectValue defaulted = schema.withDefaults(decoded, ObjectValue.empty());
    assertThat(schema.withDefaults(defaulted, ObjectValue.empty())).isSameAs(defaulted);
    assertThat(schema.decode(defaulted, ObjectValue.empty()).object()).isEqualTo(defaulted);
    assertThat(schema.decodeStored(defaulted))
        .isEqualTo(defaulted.withAt(Value.of(1), "metadata", "generation"));

    List<FieldError> errors = schema.validate(defaulted);
    assertThat(schema.validateUpdate(defaulted, defaulted, _ -> {})).isSubsetOf(errors);
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private ObjectValue schema(int depth) {
    ObjectValue.Builder schema = ObjectValue.builder();
    switch (depth > 3 ? random.nextInt(3) : random.nextInt(7)) {
      case 0 -> schema.put("type", "string").put("maxLength", 1 + random.nextInt(2));
      case 1 -> schema.put("type", "integer").put("maximum", random.nextInt(5));
      case 2 -> schema.put("x-kubernetes-preserve-unknown-fields", true);
      case 3 -> schema.put("type", "array").put("items", schema(depth + 1));
      case 4 -> schema.put("type", "object").put("additionalProperties", schema(depth + 1));
      default -> {
        ObjectValue.Builder properties = ObjectValue.builder();
        for (String name : NAMES) {
          if (chance(0.4)) {
            properties.put(name, schema(depth + 1));
          }
        }
        schema.put("type", "object").put("properties", properties.build());
        if (chance(0.1)) {
          schema.put("x-kubernetes-preserve-unknown-fields", true);
        }
      }
    }
    if (chance(0.1)) {
      schema.put("nullable", true);
    }
    ObjectValue made = schema.build();
    // The defaults of a valid definition fit their schema, so that there are no nulls in them.
    return chance(0.3) ? made.with("default", value(made, 0)) : made;
  }

  /// Makes a value that fits the structure of a schema, but for unknown members and nulls.
  private Value value(ObjectValue schema, double nulls) {
    if (chance(nulls)) {
      return NullValue.NULL;
    }
    return switch (schema.text("type").orElse("")) {
      case "string" -> Value.of("x".repeat(random.nextInt(4)));
      case "integer" -> Value.of(random.nextInt(8));
      case "array" -> {
        List<Value> items = new ArrayList<>();
        while (chance(0.6)) {
          items.add(value(schema.object("items").orElseThrow(), nulls));
        }
        yield new ListValue(items);
      }
      case "object" -> {
        ObjectValue.Builder members = ObjectValue.builder();
        for (String name : NAMES) {
          if (chance(0.6)) {
            members.put(
                name,
                schema
                    .object("properties", name)
                    .or(() -> schema.object("additionalProperties"))
                    .map(inner -> value(inner, nulls))
                    .orElse(BoolValue.TRUE));
          }
        }
        yield members.build();
      }
      default -> ObjectValue.of("any", ListValue.of(Value.of(1), NullValue.NULL));
    };
  }
}
