package io.binnacle.discovery;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// A cache whose values are created on first use, and dropped when they were not used between two
/// calls of [#dropUnused]. Thread-safe.
///
/// Unlike a `BoundedCache`, it creates a large document once for all clients that request it at the
/// same time, and frees it even if no further request arrives.
final class RecentlyUsedCache<T> {
  private final Map<String, Entry<T>> values = new ConcurrentHashMap<>();

  private record Entry<T>(T value, AtomicBoolean used) {}

  /// Returns the value of a key. Creates it if there is none.
  T get(String key, Supplier<T> creator) {
    Entry<T> entry =
        values.computeIfAbsent(key, _ -> new Entry<>(creator.get(), new AtomicBoolean()));
    entry.used().set(true);
    return entry.value();
  }

  /// Drops the values that were not used since the last call.
  void dropUnused() {
    values.values().removeIf(entry -> !entry.used().getAndSet(false));
  }
}
