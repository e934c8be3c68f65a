package io.binnacle.apis.defaults;

import static io.binnacle.apis.defaults.MissingFields.isSet;
import static io.binnacle.apis.defaults.MissingFields.isZero;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.value.ListRewriter;
import io.binnacle.apimachinery.value.ObjectRewriter;
import io.binnacle.apimachinery.value.Subtrees;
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

  private final Map<StructSchema, StructDefaults> byStruct = new ConcurrentHashMap<>();

  /// The defaults of a struct.
  ///
  /// @param nested the types of the fields that can contain defaults, by name
  private record StructDefaults(
      List<Constant> constants, UnaryOperator<ObjectValue> rule, Map<String, Schema> nested) {}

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

  /// Returns the object with its defaults; the same instance if it has them all.
  public ObjectValue apply(StructSchema schema, ObjectValue object) {
    return apply(schema, object, ObjectValue.empty());
  }

  /// Like [#apply(StructSchema, ObjectValue)], but skips the [subtrees][Subtrees] that the object
  /// shares with another. A default that depends on other fields belongs to the struct that
  /// contains them all, so it is computed again if any of them differs.
  ///
  /// @param known an object that has all its defaults; may be empty
  public ObjectValue apply(StructSchema schema, ObjectValue object, ObjectValue known) {
    return (ObjectValue) withDefaults(schema, object, Subtrees.rootCounterpart(known));
  }

  private ObjectValue withStructDefaults(StructSchema schema, ObjectValue object, Value known) {
    StructDefaults defaults = defaultsOf(schema);
    ObjectValue own = defaults.rule().apply(withConstants(schema, defaults.constants(), object));
    ObjectValue result = own;
    for (int i = 0; i < own.size(); i++) {
      Schema type = defaults.nested().get(own.nameAt(i));
      if (type == null) {
        continue;
      }
      Value value = own.valueAt(i);
      Value counterpart = Subtrees.memberCounterpart(own, i, known);
      if (Subtrees.isSame(value, counterpart)) {
        continue;
      }
      Value defaulted =
          isResourceList(schema, type)
              ? ResourceListDefaults.roundUp(value)
              : withDefaults(type, value, counterpart);
      if (!Subtrees.isSame(defaulted, value)) {
        result = result.with(own.nameAt(i), defaulted);
      }
    }
    return result;
  }

  private StructDefaults defaultsOf(StructSchema schema) {
    StructDefaults cached = byStruct.get(schema);
    return cached == null ? byStruct.computeIfAbsent(schema, this::findDefaults) : cached;
  }

  private StructDefaults findDefaults(StructSchema schema) {
    Map<String, Schema> nested = new HashMap<>();
    for (Field field : schema.fields()) {
      if (isResourceList(schema, field.schema())
          || (innermost(field.schema()) instanceof StructSchema inner
              && canContainDefaults(inner))) {
        nested.put(field.name(), field.schema());
      }
    }
    return new StructDefaults(
        constants.getOrDefault(schema.name(), List.of()),
        rules.getOrDefault(schema.name(), UnaryOperator.identity()),
        HashTables.copyOf(nested));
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
  private Value withDefaults(Schema schema, Value value, Value known) {
    if (Subtrees.isSame(value, known)) {
      return value;
    }
    return switch (schema) {
      case StructSchema struct when value instanceof ObjectValue object ->
          withStructDefaults(struct, object, known);
      case ListSchema list when value instanceof ListValue items -> {
        ListRewriter result = new ListRewriter(items);
        for (int i = 0; i < items.size(); i++) {
          Value counterpart = Subtrees.itemCounterpart(items, i, known);
          result.set(i, withDefaults(list.element(), items.get(i), counterpart));
        }
        yield result.build();
      }
      case MapSchema map when value instanceof ObjectValue members -> {
        ObjectRewriter result = new ObjectRewriter(members);
        for (int i = 0; i < members.size(); i++) {
          Value counterpart = Subtrees.memberCounterpart(members, i, known);
          result.append(
              members.nameAt(i), withDefaults(map.value(), members.valueAt(i), counterpart));
        }
        yield result.build();
      }
      default -> value;
    };
  }

  private static ObjectValue withConstants(
      StructSchema schema, List<Constant> constants, ObjectValue object) {
    ObjectValue result = object;
    for (Constant constant : constants) {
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
