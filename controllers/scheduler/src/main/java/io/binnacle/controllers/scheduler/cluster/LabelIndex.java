package io.binnacle.controllers.scheduler.cluster;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Sets of entries by [IndexKey]. Not thread-safe.
///
/// @param <T> should be compared by identity, since an entry is hashed and compared for each key
final class LabelIndex<T> {
  private final Map<IndexKey, Set<T>> entries = new HashMap<>();

  void add(List<IndexKey> keys, T entry) {
    keys.forEach(key -> entries.computeIfAbsent(key, _ -> HashSet.newHashSet(1)).add(entry));
  }

  void remove(List<IndexKey> keys, T entry) {
    for (IndexKey key : keys) {
      entries.computeIfPresent(
          key,
          (_, found) -> {
            found.remove(entry);
            return found.isEmpty() ? null : found;
          });
    }
  }

  int count(IndexKey key) {
    return entries.getOrDefault(key, Set.of()).size();
  }

  void forEach(List<IndexKey> keys, Consumer<T> action) {
    for (IndexKey key : keys) {
      entries.getOrDefault(key, Set.of()).forEach(action);
    }
  }

  /// Returns the entries of all keys.
  Stream<T> get(List<IndexKey> keys) {
    return keys.stream().flatMap(key -> entries.getOrDefault(key, Set.of()).stream());
  }
}
