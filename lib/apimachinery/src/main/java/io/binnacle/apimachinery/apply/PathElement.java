package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An element of a field path (`fieldpath.PathElement` of structured-merge-diff). Elements are
/// ordered: first field names, then keys, values and indexes. Immutable.
public sealed interface PathElement extends Comparable<PathElement> {

  /// The name of a struct field or a map member.
  record FieldName(String name) implements PathElement {
    @Override
    public String toString() {
      return "." + name;
    }
  }

  /// The key of an item in an associative list (`x-kubernetes-list-type: map`).
  ///
  /// @param fields the key fields, sorted by name
  record Key(List<KeyField> fields) implements PathElement {
    public Key {
      fields = List.copyOf(fields);
    }

    static Key of(List<KeyField> unsorted) {
      return new Key(
          unsorted.size() < 2
              ? unsorted
              : unsorted.stream()
                  .sorted(Comparator.comparing(KeyField::name, GoStrings::compare))
                  .toList());
    }

    @Override
    public String toString() {
      return fields.stream()
          .map(field -> field.name() + "=" + Values.text(field.value()))
          .collect(Collectors.joining(",", "[", "]"));
    }
  }

  /// A field of a key.
  record KeyField(String name, Value value) {}

  /// The value of an item in a set (`x-kubernetes-list-type: set`).
  record Item(Value value) implements PathElement {
    @Override
    public String toString() {
      return "[=" + Values.text(value) + "]";
    }
  }

  /// The index of an item in any other list.
  record Index(int index) implements PathElement {
    @Override
    public String toString() {
      return "[" + index + "]";
    }
  }

  /// Serializes the element as `FieldsV1` names it: `f:spec`, `k:{"name":"c"}`, `v:"a"`, `i:0`.
  default String serialize() {
    return switch (this) {
      case FieldName(String name) -> "f:" + name;
      case Key(List<KeyField> fields) -> {
        ObjectValue.Builder key = ObjectValue.builder(fields.size());
        fields.forEach(field -> key.append(field.name(), field.value()));
        yield "k:" + JsonWriter.text(key.build());
      }
      case Item(Value value) -> "v:" + JsonWriter.text(value);
      case Index(int index) -> "i:" + index;
    };
  }

  /// Deserializes a path element, with a cache. Returns empty for a kind of element that only later
  /// versions of Kubernetes know.
  static Optional<PathElement> deserialize(String key) throws MalformedFieldsException {
    return PathElementCache.get(key);
  }

  /// Deserializes a path element without the cache.
  static Optional<PathElement> deserializeUncached(String key) throws MalformedFieldsException {
    if (key.length() < 2) {
      throw new MalformedFieldsException("key must be 2 characters long:");
    }
    if (key.charAt(1) != ':') {
      throw new MalformedFieldsException("missing colon: " + key);
    }
    String rest = key.substring(2);
    return switch (key.charAt(0)) {
      case 'f' -> Optional.of(new FieldName(rest));
      case 'v' -> Optional.of(new Item(json(rest)));
      case 'k' -> {
        if (!(json(rest) instanceof ObjectValue object)) {
          throw new MalformedFieldsException("a key must be an object: " + key);
        }
        List<KeyField> fields = new ArrayList<>(object.size());
        for (int i = 0; i < object.size(); i++) {
          fields.add(new KeyField(object.nameAt(i), object.valueAt(i)));
        }
        yield Optional.of(Key.of(fields));
      }
      case 'i' -> {
        try {
          yield Optional.of(new Index(Integer.parseInt(rest)));
        } catch (NumberFormatException notNumber) {
          throw new MalformedFieldsException("an index must be a number: " + key, notNumber);
        }
      }
      default -> Optional.empty();
    };
  }

  private static Value json(String text) throws MalformedFieldsException {
    try {
      return JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
    } catch (MalformedException malformed) {
      throw new MalformedFieldsException(String.valueOf(malformed.getMessage()), malformed);
    }
  }

  @Override
  default int compareTo(PathElement other) {
    if (this instanceof FieldName(String name) && other instanceof FieldName(String otherName)) {
      return GoStrings.compare(name, otherName);
    }
    int kinds = Integer.compare(rank(), other.rank());
    if (kinds != 0) {
      return kinds;
    }
    return switch (this) {
      case FieldName _ -> 0;
      case Key(List<KeyField> fields) -> compare(fields, ((Key) other).fields());
      case Item(Value value) -> Values.compare(value, ((Item) other).value());
      case Index(int index) -> Integer.compare(index, ((Index) other).index());
    };
  }

  private int rank() {
    return switch (this) {
      case FieldName _ -> 0;
      case Key _ -> 1;
      case Item _ -> 2;
      case Index _ -> 3;
    };
  }

  private static int compare(List<KeyField> left, List<KeyField> right) {
    for (int i = 0; i < left.size() && i < right.size(); i++) {
      int names = GoStrings.compare(left.get(i).name(), right.get(i).name());
      int fields = names != 0 ? names : Values.compare(left.get(i).value(), right.get(i).value());
      if (fields != 0) {
        return fields;
      }
    }
    return Integer.compare(left.size(), right.size());
  }
}
