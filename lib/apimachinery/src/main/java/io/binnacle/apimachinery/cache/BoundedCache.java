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

/// A Caffeine cache that uses no thread of its own. When it is full, it prefers frequently used
/// entries to new ones. Thread-safe.
public final class BoundedCache<K, V> {
  private final Cache<K, V> entries;

  private BoundedCache(Cache<K, V> entries) {
    this.entries = entries;
  }

  public BoundedCache(int maxSize) {
    this(builder().maximumSize(maxSize).build());
  }

  /// @param ttl how long a value is valid after it was put
  public BoundedCache(int maxSize, InstantSource clock, Function<V, Duration> ttl) {
    this(
        builder()
            .maximumSize(maxSize)
            .ticker(() -> nanos(clock.instant()))
            .expireAfter(Expiry.<K, V>writing((_, value) -> ttl.apply(value)))
            .build());
  }

  /// Returns a cache that keeps a value only while a caller refers to it. Its key must not do so.
  public static <K, V> BoundedCache<K, V> whileReferenced() {
    return new BoundedCache<>(builder().weakValues().build());
  }

  /// Returns a cache that compares keys by identity, and keeps a value until nothing else refers to
  /// its key and the cache is used again.
  public static <K, V> BoundedCache<K, V> whileKeyReferenced() {
    return new BoundedCache<>(builder().weakKeys().build());
  }

  /// Returns a cache whose values expire when they have not been used for some time.
  public static <K, V> BoundedCache<K, V> whileUsed(Duration idleTime) {
    return new BoundedCache<>(builder().expireAfterAccess(idleTime).build());
  }

  private static Caffeine<Object, Object> builder() {
    return Caffeine.newBuilder().executor(Runnable::run);
  }

  /// May overflow, since only differences count.
  private static long nanos(Instant time) {
    return time.getEpochSecond() * 1_000_000_000 + time.getNano();
  }

  public Optional<V> find(K key) {
    return Optional.ofNullable(entries.getIfPresent(key));
  }

  /// Returns the value of a key, and creates it once if there is none.
  ///
  /// @param creator can block other keys, and must not use this cache
  public V get(K key, Function<K, V> creator) {
    return entries.get(key, creator);
  }

  /// As [#get], but threads that need a value at the same time may each create it, so that none
  /// waits for another.
  public V getWithoutWaiting(K key, Supplier<V> creator) {
    V value = entries.getIfPresent(key);
    if (value == null) {
      value = creator.get();
      put(key, value);
    }
    return value;
  }

  public void put(K key, V value) {
    entries.put(key, value);
  }

  public void remove(K key) {
    entries.invalidate(key);
  }

  /// Frees the expired values, which otherwise stay until the cache is used.
  public void dropExpired() {
    entries.cleanUp();
  }
}
