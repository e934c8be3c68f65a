package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.value.ListRewriter;
import io.binnacle.apimachinery.value.ObjectRewriter;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Converts objects to the form in which they come back from upstream's store. Built-in kinds are
/// stored there as protobuf, which has no empty lists and maps: where Go always writes the field,
/// an empty one comes back as null. Null in a map of bytes comes back empty. Thread-safe.
public final class StorageRoundTrip {
  /// The groups whose kinds upstream stores as JSON, which keeps empty lists.
  private static final Set<String> AS_JSON =
      Set.of("apiextensions.k8s.io", "apiregistration.k8s.io");

  /// The fields of each struct that may come back changed, or that contain such fields.
  private final Map<StructSchema, List<Field>> affectedFields = new HashMap<>();

  private final StructSchema schema;
  private final boolean asJson;

  /// @param group the API group of the kind
  public StorageRoundTrip(String group, StructSchema schema) {
    this.schema = schema;
    this.asJson = isStoredAsJson(group);
    if (!asJson) {
      findAffectedFields(schema);
    }
  }

  /// Returns whether upstream stores the built-in kinds of a group as JSON instead of protobuf.
  public static boolean isStoredAsJson(String group) {
    return AS_JSON.contains(group);
  }

  /// Returns the object as it comes back from the store.
  public ObjectValue of(ObjectValue object) {
    return of(object, ObjectValue.empty());
  }

  /// Like [#of(ObjectValue)], but skips the [subtrees][Subtrees] that the object shares with
  /// another.
  ///
  /// @param known an object that comes back unchanged; may be empty
  public ObjectValue of(ObjectValue object, ObjectValue known) {
    return asJson
        ? object
        : (ObjectValue) convertValue(object, schema, Subtrees.rootCounterpart(known));
  }

  /// Fills [#affectedFields] for a struct and those in it.
  private void findAffectedFields(StructSchema struct) {
    if (affectedFields.containsKey(struct)) {
      return;
    }
    // Types can contain themselves.
    affectedFields.put(struct, List.of());
    List<Field> fields = new ArrayList<>();
    for (Field field : struct.fields()) {
      Optional<StructSchema> inner = structIn(field.schema());
      inner.ifPresent(this::findAffectedFields);
      if (field.keepsEmptyCollection()
          || (field.schema() instanceof MapSchema map && isBytes(map.value()))
          || inner.filter(s -> !affectedFields(s).isEmpty()).isPresent()) {
        fields.add(field);
      }
    }
    affectedFields.put(struct, List.copyOf(fields));
  }

  private static boolean isBytes(Schema schema) {
    return schema instanceof ScalarSchema(ScalarType type) && type == ScalarType.BYTES;
  }

  private List<Field> affectedFields(StructSchema struct) {
    return affectedFields.getOrDefault(struct, List.of());
  }

  private static Optional<StructSchema> structIn(Schema schema) {
    return switch (schema) {
      case StructSchema struct -> Optional.of(struct);
      case ListSchema list -> structIn(list.element());
      case MapSchema map -> structIn(map.value());
      case ScalarSchema _, AnySchema _ -> Optional.empty();
    };
  }

  private ObjectValue convertStruct(ObjectValue object, StructSchema struct, Value known) {
    ObjectValue other =
        known instanceof ObjectValue counterpart ? counterpart : ObjectValue.empty();
    ObjectValue converted = object;
    for (Field field : affectedFields(struct)) {
      Value value = object.get(field.name()).orElse(NullValue.NULL);
      Value result =
          field.keepsEmptyCollection() && isEmptyCollection(value)
              ? NullValue.NULL
              : convertValue(value, field.schema(), other.get(field.name()).orElse(NullValue.NULL));
      if (!Subtrees.isSame(result, value)) {
        converted = converted.with(field.name(), result);
      }
    }
    return converted;
  }

  static boolean isEmptyCollection(Value value) {
    return switch (value) {
      case ListValue list -> list.isEmpty();
      case ObjectValue object -> object.isEmpty();
      default -> false;
    };
  }

  private Value convertValue(Value value, Schema schema, Value known) {
    if (Subtrees.isSame(value, known)) {
      return value;
    }
    return switch (schema) {
      case StructSchema struct when value instanceof ObjectValue object ->
          convertStruct(object, struct, known);
      case ListSchema list when value instanceof ListValue items ->
          convertList(items, list.element(), known);
      case MapSchema map when value instanceof ObjectValue entries ->
          convertMap(entries, map.value(), known);
      default -> value;
    };
  }

  private Value convertList(ListValue items, Schema element, Value known) {
    ListRewriter converted = new ListRewriter(items);
    for (int i = 0; i < items.size(); i++) {
      converted.set(
          i, convertValue(items.get(i), element, Subtrees.itemCounterpart(items, i, known)));
    }
    return converted.build();
  }

  private Value convertMap(ObjectValue entries, Schema element, Value known) {
    ObjectRewriter converted = new ObjectRewriter(entries);
    for (int i = 0; i < entries.size(); i++) {
      Value counterpart = Subtrees.memberCounterpart(entries, i, known);
      Value entry = entries.valueAt(i);
      converted.append(
          entries.nameAt(i),
          entry == NullValue.NULL && isBytes(element)
              ? Value.of("")
              : convertValue(entry, element, counterpart));
    }
    return converted.build();
  }
}
