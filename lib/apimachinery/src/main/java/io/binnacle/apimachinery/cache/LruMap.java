package io.binnacle.apimachinery.cache;

import java.util.LinkedHashMap;
import java.util.Map;

/// A map that evicts its least recently used entry when it exceeds a maximum size.
///
/// Prefer [BoundedCache]. This map is for code that relies on the newest entries being kept, which
/// Caffeine does not promise.
///
/// Not thread-safe, even for readers: `get` changes the order of the entries.
public final class LruMap<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1;

  private final int maxSize;

  public LruMap(int maxSize) {
    super(/* initialCapacity= */ 16, /* loadFactor= */ 0.75f, /* accessOrder= */ true);
    this.maxSize = maxSize;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > maxSize;
  }
}
