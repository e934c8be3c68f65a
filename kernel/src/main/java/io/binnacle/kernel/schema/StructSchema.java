package io.binnacle.kernel.schema;

import io.binnacle.spi.value.ObjectValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// A struct, an object with known fields. Compared by identity, since schemas can contain
/// themselves. The fields are set once, when its [SchemaSet] is loaded.
public final class StructSchema implements Schema {
  private final String name;
  private final boolean atomic;
  private List<Field> fields = List.of();
  private Map<String, Field> byName = Map.of();
  private Map<String, Integer> positions = Map.of();
  private int[] writtenWhenUnset = {};
  private ProtobufFieldNumbers numbers = ProtobufFieldNumbers.of(List.of());

  /// Makes a struct whose fields are set later.
  ///
  /// @param name the OpenAPI name, e.g. `io.k8s.api.core.v1.Pod`
  /// @param atomic whether server-side apply replaces it as a whole (`x-kubernetes-map-type:
  ///   atomic`)
  public StructSchema(String name, boolean atomic) {
    this.name = name;
    this.atomic = atomic;
  }

  /// Sets the fields. Called once, before the struct is shared.
  public void define(List<Field> newFields) {
    if (!fields.isEmpty()) {
      throw new IllegalStateException(name + " is defined already");
    }
    Map<String, Field> named = HashMap.newHashMap(newFields.size());
    Map<String, Integer> numbered = HashMap.newHashMap(newFields.size());
    for (Field field : newFields) {
      numbered.put(field.name(), numbered.size());
      named.put(field.name(), field);
    }
    fields = List.copyOf(newFields);
    byName = Map.copyOf(named);
    positions = Map.copyOf(numbered);
    writtenWhenUnset =
        IntStream.range(0, newFields.size())
            .filter(position -> newFields.get(position).presence().isWrittenWhenUnset())
            .toArray();
    numbers = ProtobufFieldNumbers.of(newFields);
  }

  public String name() {
    return name;
  }

  /// Returns the name of the Go type without its package: `Pod`.
  public String goName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /// Returns the name of the Go type with its package: `v1.Pod`.
  public String goQualifiedName() {
    int last = name.lastIndexOf('.');
    return name.substring(name.lastIndexOf('.', last - 1) + 1);
  }

  public boolean atomic() {
    return atomic;
  }

  /// Returns the fields in the order of the Go type.
  public List<Field> fields() {
    return fields;
  }

  public Optional<Field> field(String jsonName) {
    return Optional.ofNullable(byName.get(jsonName));
  }

  /// Returns the members of an object that are fields of this struct, in the order of the fields.
  /// Does not go through all fields, since most objects have few of them.
  ///
  /// @return the position of the field in the upper half of each number, that of the member in the
  ///   lower half
  long[] membersInOrder(ObjectValue object) {
    long[] members = new long[object.size()];
    int count = 0;
    boolean ordered = true;
    for (int i = 0; i < members.length; i++) {
      Integer position = positions.get(object.nameAt(i));
      if (position != null) {
        members[count] = (long) position << Integer.SIZE | i;
        ordered &= count == 0 || members[count - 1] < members[count];
        count++;
      }
    }
    if (!ordered) {
      Arrays.sort(members, 0, count);
    }
    return count == members.length ? members : Arrays.copyOf(members, count);
  }

  /// Returns the positions of the fields that are written to JSON even if they are unset.
  int[] writtenWhenUnset() {
    return writtenWhenUnset;
  }

  /// Returns the fields by protobuf number.
  public ProtobufFieldNumbers numbers() {
    return numbers;
  }

  /// Shows the name only: schemas are recursive.
  @Override
  public String toString() {
    return "StructSchema[" + name + "]";
  }
}
