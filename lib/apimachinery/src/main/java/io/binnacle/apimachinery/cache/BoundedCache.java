package io.binnacle.apimachinery.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A cache with a maximum number of entries, which may also expire. When it is full, it prefers
/// frequently used entries to new ones. Thread-safe, and uses no thread of its own.
///
/// Loading Caffeine takes about 70 ms of CPU time, so that is deferred until the first entry.
public final class BoundedCache<K, V> {
  private final Supplier<Cache<K, V>> factory;
  private volatile @Nullable Cache<K, V> entries;

  public BoundedCache(int maxSize) {
    this.factory = () -> builder(maxSize).build();
  }

  /// @param ttl how long a value is valid after it was put
  public BoundedCache(int maxSize, InstantSource clock, Function<V, Duration> ttl) {
    this.factory =
        () ->
            builder(maxSize)
                .ticker(() -> nanos(clock.instant()))
                .expireAfter(Expiry.<K, V>writing((_, value) -> ttl.apply(value)))
                .build();
  }

  private static Caffeine<Object, Object> builder(int maxSize) {
    return Caffeine.newBuilder().executor(Runnable::run).maximumSize(maxSize);
  }

  /// May overflow, since only differences count.
  private static long nanos(Instant time) {
    return time.getEpochSecond() * 1_000_000_000 + time.getNano();
  }

  public Optional<V> find(K key) {
    Cache<K, V> current = entries;
    return current == null ? Optional.empty() : Optional.ofNullable(current.getIfPresent(key));
  }

  /// Returns the value of a key, and creates it if there is none.
  ///
  /// @param creator must be quick, because it blocks other keys; otherwise use [#find] and [#put]
  public V get(K key, Function<K, V> creator) {
    return entries().get(key, creator);
  }

  public void put(K key, V value) {
    entries().put(key, value);
  }

  private synchronized Cache<K, V> entries() {
    Cache<K, V> current = entries;
    if (current == null) {
      current = factory.get();
      entries = current;
    }
    return current;
  }
}
