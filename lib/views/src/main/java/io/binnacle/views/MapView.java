package io.binnacle.views;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An unmodifiable map that converts the members of a JSON object whenever they are read, and keeps
/// their order. A value of another type reads as the zero value. Thread-safe.
///
/// ```java
/// spec.withNodeSelector(spec.nodeSelector().with("disk", "ssd"));
/// ```
///
/// @param <T> the type of the values
public final class MapView<T> extends AbstractMap<String, T> {
  private final ObjectValue json;
  private final FieldType<T> valueType;

  MapView(ObjectValue json, FieldType<T> valueType) {
    this.json = json;
    this.valueType = valueType;
  }

  /// Returns the JSON behind this map.
  public ObjectValue json() {
    return json;
  }

  /// Returns the value of a key.
  public Optional<T> find(String key) {
    return Optional.ofNullable(get(key));
  }

  /// Returns a map in which a key has this value.
  public MapView<T> with(String key, T value) {
    return new MapView<>(json.with(key, valueType.write(value)), valueType);
  }

  /// Returns a map without a key.
  public MapView<T> without(String key) {
    return new MapView<>(json.without(key), valueType);
  }

  @Override
  public int size() {
    return json.size();
  }

  @Override
  public boolean containsKey(Object key) {
    return key instanceof String name && json.has(name);
  }

  @Override
  public @Nullable T get(Object key) {
    int position = key instanceof String name ? json.positionOf(name) : -1;
    return position < 0 ? null : convert(json.valueAt(position));
  }

  private T convert(Value member) {
    T value = valueType.read(member);
    return value == null ? valueType.zero() : value;
  }

  @Override
  public Set<Entry<String, T>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return json.size();
      }

      @Override
      public Iterator<Entry<String, T>> iterator() {
        return new Entries();
      }
    };
  }

  private final class Entries implements Iterator<Entry<String, T>> {
    private int position;

    @Override
    public boolean hasNext() {
      return position < json.size();
    }

    @Override
    public Entry<String, T> next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      int current = position++;
      return Map.entry(json.nameAt(current), convert(json.valueAt(current)));
    }
  }

  /// Views of equal JSON are equal without converting it, and at once if they share it.
  @Override
  public boolean equals(@Nullable Object other) {
    return (other instanceof MapView<?> that
            && valueType.equals(that.valueType)
            && json.equals(that.json))
        || super.equals(other);
  }

  @Override
  @SuppressWarnings("RedundantOverride") // Belongs with equals.
  public int hashCode() {
    return super.hashCode();
  }

  record Type<T>(FieldType<T> valueType) implements FieldType<Map<String, T>> {
    @Override
    public @Nullable Map<String, T> read(Value json) {
      return json instanceof ObjectValue map ? new MapView<>(map, valueType) : null;
    }

    @Override
    public Value write(Map<String, T> value) {
      if (value instanceof MapView<T> view && view.valueType.equals(valueType)) {
        return view.json;
      }
      ObjectValue.Builder members = ObjectValue.builder(value.size());
      for (Entry<String, T> entry : value.entrySet()) {
        members.append(entry.getKey(), valueType.write(entry.getValue()));
      }
      return members.build();
    }

    @Override
    public Map<String, T> zero() {
      return Map.of();
    }
  }
}
