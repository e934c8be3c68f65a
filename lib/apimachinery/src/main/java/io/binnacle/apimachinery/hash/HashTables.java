package io.binnacle.apimachinery.hash;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// Unmodifiable maps and sets that stay fast whatever keys a client chooses.
///
/// The tables of `Map.copyOf` and `Set.copyOf` probe linearly, so keys with equal or neighboring
/// hash codes take quadratic time. A `HashMap` sorts such keys if they are comparable, as strings
/// are. Other keys need a [SeededHash].
public final class HashTables {
  /// Up to this size, the JDK's compact tables are fast with any keys.
  private static final int MAX_COMPACT_SIZE = 32;

  private HashTables() {}

  public static <K, V> Map<K, V> copyOf(Map<? extends K, ? extends V> map) {
    return map.size() <= MAX_COMPACT_SIZE
        ? Map.copyOf(map)
        : Collections.unmodifiableMap(new HashMap<>(map));
  }

  public static <T> Set<T> setOf(Collection<? extends T> items) {
    return items.size() <= MAX_COMPACT_SIZE
        ? Set.copyOf(items)
        : Collections.unmodifiableSet(new HashSet<>(items));
  }

  /// Returns the first item with each name, to replace repeated searches in a list.
  public static <T> Map<String, T> firstBy(List<T> items, Function<? super T, String> name) {
    if (items.isEmpty()) {
      return Map.of();
    }
    Map<String, T> byName = HashMap.newHashMap(items.size());
    items.forEach(item -> byName.putIfAbsent(name.apply(item), item));
    return Collections.unmodifiableMap(byName);
  }

  public static <T> Collector<T, ?, Set<T>> toSet() {
    return Collectors.collectingAndThen(Collectors.<T>toList(), HashTables::setOf);
  }

  /// Like `Collectors.toMap`, the collector rejects a repeated key.
  public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
      Function<? super T, ? extends K> key, Function<? super T, ? extends V> value) {
    return Collectors.collectingAndThen(Collectors.<T, K, V>toMap(key, value), HashTables::copyOf);
  }
}
