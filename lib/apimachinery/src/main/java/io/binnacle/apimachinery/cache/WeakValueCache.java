package io.binnacle.apimachinery.cache;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Gives callers with equal keys the same immutable value, such as the servers of a process that
/// compile the same schema. A value is released when no caller refers to it. Thread-safe.
///
/// Does not use Caffeine, because loading it would delay the start of every server.
public final class WeakValueCache<K, V> {
  private final Map<K, Entry<K, V>> entries = new ConcurrentHashMap<>();
  private final ReferenceQueue<V> released = new ReferenceQueue<>();

  private static final class Entry<K, V> extends WeakReference<V> {
    private final K key;

    Entry(K key, V value, ReferenceQueue<V> released) {
      super(value, released);
      this.key = key;
    }
  }

  /// Returns the value of a key, and creates it if nobody uses one. Threads that need it at the
  /// same time may each create it, so that none waits for another.
  ///
  /// @param key determines the value, and must not refer to it
  public V get(K key, Supplier<V> creator) {
    while (released.poll() instanceof Entry<?, ?> entry) {
      entries.remove(entry.key, entry);
    }
    Entry<K, V> existing = entries.get(key);
    V value = existing == null ? null : existing.get();
    if (value == null) {
      value = creator.get();
      entries.put(key, new Entry<>(key, value, released));
    }
    return value;
  }
}
