package io.binnacle.apis.defaults;

import static io.binnacle.apis.defaults.MissingFields.isSet;
import static io.binnacle.apis.defaults.MissingFields.isZero;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apis.defaults.TypeDefault.Computed;
import io.binnacle.apis.defaults.TypeDefault.Constant;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Sets the defaults of the built-in kinds (`SetDefaults_` functions upstream), those of a struct
/// before those of its fields.
///
/// A field gets its default if it is unset in Go: a nil pointer, or the zero value of a field
/// without a pointer. Immutable and thread-safe.
public final class Defaulter {
  private static final String CORE = "io.k8s.api.core.v1.";

  private final Map<String, List<Constant>> constants = new HashMap<>();
  private final Map<String, UnaryOperator<ObjectValue>> rules = new HashMap<>();

  /// Whether any default may apply to an object of a struct, or within it.
  private final Map<StructSchema, Boolean> mayHaveDefaults = new ConcurrentHashMap<>();

  /// @param defaults the defaults of all kinds; a type has at most one that is computed
  public Defaulter(List<TypeDefault> defaults) {
    for (TypeDefault entry : defaults) {
      String schema = schemaName(entry.type());
      switch (entry) {
        case Constant constant ->
            constants.computeIfAbsent(schema, _ -> new ArrayList<>()).add(constant);
        case Computed computed -> {
          if (rules.put(schema, computed.rule()) != null) {
            throw new IllegalArgumentException(entry.type() + " has two computed defaults");
          }
        }
      }
    }
  }

  static String schemaName(String type) {
    String[] parts = type.split("\\.", 3);
    return BuiltInSchemas.nameOf(new GroupVersionKind(parts[0], parts[1], parts[2]));
  }

  /// Returns the object with its defaults. Idempotent.
  public ObjectValue apply(StructSchema schema, ObjectValue object) {
    if (!mayHaveDefaults(schema)) {
      return object;
    }
    ObjectValue result = withConstants(schema, object);
    UnaryOperator<ObjectValue> rule = rules.get(schema.name());
    if (rule != null) {
      result = rule.apply(result);
    }
    for (int i = 0; i < result.size(); i++) {
      String name = result.nameAt(i);
      Optional<Field> field = schema.field(name);
      if (field.isPresent()) {
        Value value = result.valueAt(i);
        Value defaulted =
            isResourceList(schema, field.get().schema())
                ? ResourceListDefaults.roundUp(value)
                : withDefaults(field.get().schema(), value);
        if (!defaulted.equals(value)) {
          result = result.with(name, defaulted);
        }
      }
    }
    return result;
  }

  private boolean mayHaveDefaults(StructSchema schema) {
    Boolean cached = mayHaveDefaults.get(schema);
    return cached == null
        ? mayHaveDefaults.computeIfAbsent(schema, this::canContainDefaults)
        : cached.booleanValue();
  }

  /// Returns whether a struct, or any struct that it can contain, has defaults. Structs can contain
  /// themselves.
  private boolean canContainDefaults(StructSchema schema) {
    Set<StructSchema> visited = new HashSet<>(Set.of(schema));
    Deque<StructSchema> unvisited = new ArrayDeque<>(visited);
    while (!unvisited.isEmpty()) {
      StructSchema struct = unvisited.remove();
      if (constants.containsKey(struct.name()) || rules.containsKey(struct.name())) {
        return true;
      }
      for (Field field : struct.fields()) {
        if (isResourceList(struct, field.schema())) {
          return true;
        }
        if (innermost(field.schema()) instanceof StructSchema inner && visited.add(inner)) {
          unvisited.add(inner);
        }
      }
    }
    return false;
  }

  /// Returns the schema of the values in lists and maps.
  private static Schema innermost(Schema schema) {
    return switch (schema) {
      case ListSchema list -> innermost(list.element());
      case MapSchema map -> innermost(map.value());
      default -> schema;
    };
  }

  /// Returns whether a field is a `ResourceList` of the core group, whose quantities are rounded up
  /// to thousandths.
  private static boolean isResourceList(StructSchema owner, Schema schema) {
    return schema instanceof MapSchema(ScalarSchema(ScalarType type), boolean _)
        && type == ScalarType.QUANTITY
        && owner.name().startsWith(CORE)
        // The only other map of quantities in that group.
        && !owner.name().endsWith(".NodeAllocatableResourceClaimStatus");
  }

  /// Returns a value with the defaults of the structs that it contains.
  private Value withDefaults(Schema schema, Value value) {
    return switch (schema) {
      case StructSchema struct when value instanceof ObjectValue object -> apply(struct, object);
      case ListSchema list
          when value instanceof ListValue items && mayContainStructs(list.element()) -> {
        List<Value> defaulted = new ArrayList<>(items.size());
        items.forEach(item -> defaulted.add(withDefaults(list.element(), item)));
        yield new ListValue(defaulted);
      }
      case MapSchema map
          when value instanceof ObjectValue members && mayContainStructs(map.value()) -> {
        ObjectValue.Builder result = ObjectValue.builder(members.size());
        for (int i = 0; i < members.size(); i++) {
          result.append(members.nameAt(i), withDefaults(map.value(), members.valueAt(i)));
        }
        yield result.build();
      }
      default -> value;
    };
  }

  private static boolean mayContainStructs(Schema schema) {
    return schema instanceof StructSchema
        || schema instanceof ListSchema
        || schema instanceof MapSchema;
  }

  private ObjectValue withConstants(StructSchema schema, ObjectValue object) {
    ObjectValue result = object;
    for (Constant constant : constants.getOrDefault(schema.name(), List.of())) {
      boolean pointer = schema.field(constant.field()).map(Defaulter::isPointer).orElse(true);
      boolean missing =
          pointer ? !isSet(object, constant.field()) : isZero(object, constant.field());
      if (missing) {
        result = result.with(constant.field(), constant.value());
      }
    }
    return result;
  }

  private static boolean isPointer(Field field) {
    return switch (field.presence()) {
      case OPTIONAL, NULLABLE -> true;
      case OMIT_EMPTY, ALWAYS -> false;
    };
  }
}
