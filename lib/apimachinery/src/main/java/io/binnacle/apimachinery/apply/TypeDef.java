package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.PathElement.FieldName;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A type in the schema of structured-merge-diff (`schema.TypeDef`). It says which values
/// server-side apply merges field by field, and which are atomic: replaced as a whole. Immutable.
public sealed interface TypeDef {

  /// Returns the type that applies to a value: this one, or the type that follows from the JSON
  /// value if this one is untyped.
  ///
  /// @param value the value; null if absent
  default TypeDef resolve(@Nullable Value value) {
    return this;
  }

  /// Returns the type that applies to objects; null if no value of this type is an object.
  default @Nullable MapDef asMap() {
    return null;
  }

  /// Returns the type that applies to lists; null if no value of this type is a list.
  default @Nullable ListDef asList() {
    return null;
  }

  /// The JSON types of scalars.
  enum ScalarKind {
    STRING,
    NUMERIC,
    BOOLEAN,
    UNTYPED
  }

  /// A scalar.
  record ScalarDef(ScalarKind kind) implements TypeDef {
    static final ScalarDef UNTYPED = new ScalarDef(ScalarKind.UNTYPED);
  }

  /// A list.
  ///
  /// @param element the type of the items
  /// @param atomic whether the list is replaced as a whole
  /// @param keys the key fields of a list of objects (`x-kubernetes-list-map-keys`); none for a set
  record ListDef(TypeDef element, boolean atomic, List<String> keys) implements TypeDef {
    public ListDef {
      keys = List.copyOf(keys);
    }

    @Override
    public ListDef asList() {
      return this;
    }

    /// Returns the path element of an item: its key, or its value in a set.
    PathElement pathElementOf(Value item) throws SchemaMismatchException {
      if (!keys.isEmpty()) {
        return key(item);
      }
      return switch (item) {
        case ObjectValue _ ->
            throw new SchemaMismatchException(
                "associative list without keys has an element that's a map type");
        case ListValue _ ->
            throw new SchemaMismatchException(
                "not supported: associative list with lists as elements");
        case NullValue _ ->
            throw new SchemaMismatchException(
                "associative list without keys has an element that's an explicit null");
        default -> new PathElement.Item(item);
      };
    }

    private PathElement key(Value item) throws SchemaMismatchException {
      if (item == NullValue.NULL) {
        throw new SchemaMismatchException("associative list with keys may not have a null element");
      }
      if (!(item instanceof ObjectValue object)) {
        throw new SchemaMismatchException(
            "associative list with keys may not have non-map elements");
      }
      MapDef map = element.asMap();
      List<PathElement.KeyField> fields = new ArrayList<>(keys.size());
      for (String name : keys) {
        Optional<Value> value = object.get(name);
        if (value.isEmpty() && map != null) {
          value = map.defaultOf(name);
        }
        value.ifPresent(v -> fields.add(new PathElement.KeyField(name, v)));
      }
      if (fields.isEmpty()) {
        StringBuilder names = new StringBuilder();
        keys.forEach(key -> names.append(names.isEmpty() ? "\"" : " \"").append(key).append('"'));
        throw new SchemaMismatchException(
            "associative list with keys has an element that omits all key fields ["
                + names
                + "] (and doesn't have default values for any key fields)");
      }
      return PathElement.Key.of(fields);
    }
  }

  /// A struct with known fields, or a map with values of one type.
  final class MapDef implements TypeDef {
    private final Supplier<Map<String, StructField>> fieldSupplier;
    private final @Nullable TypeDef element;
    private final boolean atomic;
    private volatile @Nullable Map<String, StructField> fields;

    private MapDef(
        Supplier<Map<String, StructField>> fieldSupplier,
        @Nullable TypeDef element,
        boolean atomic) {
      this.fieldSupplier = fieldSupplier;
      this.element = element;
      this.atomic = atomic;
    }

    /// @param fields supplies the fields when they are first needed, since a struct can contain
    ///   itself
    static MapDef ofStruct(Supplier<Map<String, StructField>> fields, boolean atomic) {
      return new MapDef(fields, null, atomic);
    }

    static MapDef ofMembers(TypeDef element, boolean atomic) {
      return new MapDef(Map::of, element, atomic);
    }

    /// Makes the type of objects that have known fields and may have others.
    ///
    /// @param fields supplies the known fields when they are first needed
    /// @param element the type of the others; null if there may be none
    public static MapDef of(
        Supplier<Map<String, StructField>> fields, @Nullable TypeDef element, boolean atomic) {
      return new MapDef(fields, element, atomic);
    }

    /// A field of a struct.
    ///
    /// @param element its path element
    /// @param defaultValue the value that a key field has if it is missing
    public record StructField(FieldName element, TypeDef type, Optional<Value> defaultValue) {}

    boolean atomic() {
      return atomic;
    }

    /// Returns a field of a struct; null for all other members.
    @Nullable StructField field(String name) {
      return fields().get(name);
    }

    /// Returns the type of a member; null if the schema does not have it.
    @Nullable TypeDef member(String name) {
      StructField field = fields().get(name);
      return field == null ? element : field.type();
    }

    /// Returns the path element of a member.
    PathElement pathElementOf(String name) {
      StructField field = fields().get(name);
      return field == null ? new FieldName(name) : field.element();
    }

    /// Returns the value that a key field has if it is missing.
    Optional<Value> defaultOf(String name) {
      StructField field = fields().get(name);
      return field == null ? Optional.empty() : field.defaultValue();
    }

    private Map<String, StructField> fields() {
      Map<String, StructField> loaded = fields;
      if (loaded == null) {
        loaded = fieldSupplier.get();
        fields = loaded;
      }
      return loaded;
    }

    @Override
    public MapDef asMap() {
      return this;
    }
  }

  /// A value without a type in its schema. Its JSON type decides how it is merged.
  final class UntypedDef implements TypeDef {
    private final MapDef map;
    private final ListDef list;

    /// Makes the type of values without a schema.
    ///
    /// @param atomic whether objects are replaced as a whole; lists always are
    public UntypedDef(boolean atomic) {
      this.map = MapDef.ofMembers(this, atomic);
      this.list = new ListDef(this, /* atomic= */ true, List.of());
    }

    /// Makes the type of values whose schema specifies members or items, but not the type.
    public UntypedDef(MapDef map, ListDef list) {
      this.map = map;
      this.list = list;
    }

    @Override
    public TypeDef resolve(@Nullable Value value) {
      return switch (value) {
        case ListValue _ -> list;
        case TextValue _, NumberValue _, BoolValue _ -> ScalarDef.UNTYPED;
        case ObjectValue _, NullValue _ -> map;
        case null -> map;
      };
    }

    @Override
    public MapDef asMap() {
      return map;
    }

    @Override
    public ListDef asList() {
      return list;
    }
  }
}
