package io.binnacle.cel;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// The type of a variable in CEL expressions, or of a part of its value, with the limits from which
/// sizes and costs are estimated (`apiservercel.DeclType` upstream). Immutable.
public sealed interface DeclaredType {
  /// The maximum number of elements of a type without a limit: the largest unsigned number.
  long UNLIMITED = -1;

  /// Returns the maximum number of elements, characters or bytes, as an unsigned number. A simple
  /// type has 0 if the maximum is unknown.
  long maxElements();

  /// Returns the size in bytes of the shortest value of this type in JSON.
  long minSerializedSize();

  /// A type without elements or fields, such as `string`.
  ///
  /// @param name the name of the type in CEL
  record SimpleType(String name, long maxElements, long minSerializedSize) implements DeclaredType {
    /// Returns this type with another maximum number of elements.
    public SimpleType withMaxElements(long maxElements) {
      return new SimpleType(name, maxElements, minSerializedSize);
    }
  }

  /// A list.
  record ListType(DeclaredType element, long maxElements) implements DeclaredType {
    static ListType unlimited(DeclaredType element) {
      return new ListType(element, UNLIMITED);
    }

    @Override
    public long minSerializedSize() {
      return 2;
    }
  }

  /// A map.
  record MapType(DeclaredType key, DeclaredType value, long maxElements) implements DeclaredType {
    static MapType unlimited(DeclaredType key, DeclaredType value) {
      return new MapType(key, value, UNLIMITED);
    }

    @Override
    public long minSerializedSize() {
      return 2;
    }
  }

  /// An object with known fields.
  ///
  /// @param name the name of the type; empty until [#withTypeNames] sets it
  /// @param fields the types of the fields, by the escaped names that expressions use
  record ObjectType(String name, Map<String, DeclaredType> fields, long minSerializedSize)
      implements DeclaredType {
    public ObjectType {
      // `Map.copyOf` is quadratic for names with equal hashes.
      fields = Collections.unmodifiableMap(new HashMap<>(fields));
    }

    /// Makes an object type with a name.
    public static ObjectType of(String name, Map<String, DeclaredType> fields) {
      return new ObjectType(name, fields, 2);
    }

    @Override
    public long maxElements() {
      return 0;
    }
  }

  /// An optional value.
  record OptionalType(DeclaredType value) implements DeclaredType {
    @Override
    public long maxElements() {
      return 0;
    }

    @Override
    public long minSerializedSize() {
      return value.minSerializedSize();
    }
  }

  /// Returns this type with a name for each object type in it that has none.
  ///
  /// @param name the name of this type, with which the names of the types in it begin
  default DeclaredType withTypeNames(String name) {
    return switch (this) {
      case ObjectType object -> {
        String typeName = object.name().isEmpty() ? name : object.name();
        Map<String, DeclaredType> parts = new LinkedHashMap<>();
        object
            .fields()
            .forEach((field, type) -> parts.put(field, type.withTypeNames(typeName + "." + field)));
        yield new ObjectType(typeName, parts, object.minSerializedSize());
      }
      case ListType list ->
          new ListType(list.element().withTypeNames(name + ".@idx"), list.maxElements());
      case MapType map ->
          new MapType(map.key(), map.value().withTypeNames(name + ".@elem"), map.maxElements());
      case OptionalType optional -> new OptionalType(optional.value().withTypeNames(name));
      case SimpleType simple -> simple;
    };
  }
}
