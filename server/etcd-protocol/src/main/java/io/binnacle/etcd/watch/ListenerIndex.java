package io.binnacle.etcd.watch;

import io.binnacle.etcd.message.KeyRanges;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Finds the listeners of a key. For listeners of single keys and of prefixes, which nearly all
/// are, that does not take longer when there are more. Not thread-safe.
final class ListenerIndex {
  private final Map<Bytes, Set<RangeListener>> byKey = new HashMap<>();

  /// By the length of the prefix, then by the prefix.
  private final NavigableMap<Integer, Map<Bytes, Set<RangeListener>>> byPrefix = new TreeMap<>();

  private final Map<KeyRange, Set<RangeListener>> byRange = new HashMap<>();

  void add(RangeListener listener) {
    KeyRange range = listener.range();
    Bytes start = range.start();
    if (KeyRanges.isSingle(range)) {
      addTo(byKey, start, listener);
    } else if (range.equals(KeyRange.prefix(start))) {
      addTo(byPrefix.computeIfAbsent(start.length(), _ -> new HashMap<>()), start, listener);
    } else {
      addTo(byRange, range, listener);
    }
  }

  void remove(RangeListener listener) {
    Bytes start = listener.range().start();
    removeFrom(byKey, start, listener);
    removeFrom(byRange, listener.range(), listener);
    byPrefix.computeIfPresent(
        start.length(),
        (_, prefixes) -> {
          removeFrom(prefixes, start, listener);
          return prefixes.isEmpty() ? null : prefixes;
        });
  }

  /// Removes all listeners and returns them.
  List<RangeListener> clear() {
    List<RangeListener> all = new ArrayList<>();
    byKey.values().forEach(all::addAll);
    byPrefix.values().forEach(prefixes -> prefixes.values().forEach(all::addAll));
    byRange.values().forEach(all::addAll);
    byKey.clear();
    byPrefix.clear();
    byRange.clear();
    return all;
  }

  /// Gives each listener its part of one revision's changes, and removes those that want no more.
  void deliver(long revision, List<WatchEvent> events) {
    List<RangeListener> ended = new ArrayList<>();
    if (events.size() == 1) {
      forEachOf(
          events.getFirst().key(),
          listener -> {
            if (!listener.changed(revision, events)) {
              ended.add(listener);
            }
          });
    } else {
      Map<RangeListener, List<WatchEvent>> parts = new LinkedHashMap<>();
      for (WatchEvent event : events) {
        forEachOf(
            event.key(),
            listener -> parts.computeIfAbsent(listener, _ -> new ArrayList<>()).add(event));
      }
      parts.forEach(
          (listener, part) -> {
            if (!listener.changed(revision, part)) {
              ended.add(listener);
            }
          });
    }
    ended.forEach(this::remove);
  }

  private void forEachOf(Bytes key, Consumer<RangeListener> action) {
    byKey.getOrDefault(key, Set.of()).forEach(action);
    byPrefix
        .headMap(key.length(), /* inclusive= */ true)
        .forEach(
            (length, prefixes) ->
                prefixes
                    .getOrDefault(Bytes.wrap(Arrays.copyOf(key.unsafeArray(), length)), Set.of())
                    .forEach(action));
    byRange.forEach(
        (range, listeners) -> {
          if (range.contains(key)) {
            listeners.forEach(action);
          }
        });
  }

  private static <K> void addTo(Map<K, Set<RangeListener>> map, K key, RangeListener listener) {
    map.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(listener);
  }

  private static <K> void removeFrom(
      Map<K, Set<RangeListener>> map, K key, RangeListener listener) {
    map.computeIfPresent(
        key,
        (_, listeners) -> listeners.remove(listener) && listeners.isEmpty() ? null : listeners);
  }
}
