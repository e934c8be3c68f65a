package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.spi.value.ObjectValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A struct, an object with known fields. Compared by identity, since schemas can contain
/// themselves. Thread-safe.
public final class StructSchema implements Schema {
  private final String name;
  private final boolean atomic;
  private final boolean isJsonSchemaProps;
  private final Lazy<Layout> layout;

  /// @param name the OpenAPI name, e.g. `io.k8s.api.core.v1.Pod`
  /// @param atomic whether server-side apply replaces it as a whole (`x-kubernetes-map-type:
  ///   atomic`)
  /// @param fields called when the fields are first needed, so they may refer to this struct. A
  ///   server starts with a small part of the built-in structs
  public StructSchema(String name, boolean atomic, Supplier<List<Field>> fields) {
    this.name = name;
    this.atomic = atomic;
    this.isJsonSchemaProps = name.endsWith(".JSONSchemaProps");
    this.layout = new Lazy<>(() -> new Layout(fields.get()));
  }

  /// The fields, and the tables by which they are found.
  private static final class Layout {
    final List<Field> fields;
    final Map<String, Field> byName;
    final Map<String, Integer> positions;
    final int[] writtenWhenUnset;
    final ProtobufFieldNumbers numbers;

    Layout(List<Field> declared) {
      Map<String, Field> named = HashMap.newHashMap(declared.size());
      Map<String, Integer> numbered = HashMap.newHashMap(declared.size());
      for (Field field : declared) {
        numbered.put(field.name(), numbered.size());
        named.put(field.name(), field);
      }
      fields = List.copyOf(declared);
      byName = HashTables.copyOf(named);
      positions = HashTables.copyOf(numbered);
      writtenWhenUnset =
          IntStream.range(0, declared.size())
              .filter(position -> declared.get(position).presence().isWrittenWhenUnset())
              .toArray();
      numbers = ProtobufFieldNumbers.of(declared);
    }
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

  /// Whether this is the type of the schemas in CRDs, see [JsonSchemaPropsUnions].
  boolean isJsonSchemaProps() {
    return isJsonSchemaProps;
  }

  /// Returns the fields in the order of the Go type.
  public List<Field> fields() {
    return layout.get().fields;
  }

  public Optional<Field> field(String jsonName) {
    return Optional.ofNullable(layout.get().byName.get(jsonName));
  }

  /// Returns the members of an object that are fields of this struct, in the order of the fields.
  /// Does not go through all fields, since most objects have few of them.
  ///
  /// @return the position of the field in the upper half of each number, that of the member in the
  ///   lower half
  long[] membersInOrder(ObjectValue object) {
    Map<String, Integer> positions = layout.get().positions;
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
    return layout.get().writtenWhenUnset;
  }

  /// Returns the fields by protobuf number.
  public ProtobufFieldNumbers numbers() {
    return layout.get().numbers;
  }

  /// Shows the name only: schemas are recursive.
  @Override
  public String toString() {
    return "StructSchema[" + name + "]";
  }
}
