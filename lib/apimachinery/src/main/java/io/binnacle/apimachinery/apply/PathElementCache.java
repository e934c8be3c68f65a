package io.binnacle.apimachinery.apply;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Caches deserialized path elements: objects of a kind have much the same fields, and every write
/// reads them. Thread-safe.
final class PathElementCache {
  /// The cache has a limit, since clients choose the names. When it is full, it is cleared, so that
  /// a client with many names does not fill it for good.
  private static final int MAX_ENTRIES = 16_384;

  private static final int MAX_KEY_LENGTH = 128;

  private static final Map<String, Optional<PathElement>> BY_KEY = new ConcurrentHashMap<>();

  private PathElementCache() {}

  static Optional<PathElement> get(String key) throws MalformedFieldsException {
    Optional<PathElement> cached = BY_KEY.get(key);
    if (cached != null) {
      return cached;
    }
    Optional<PathElement> element = PathElement.deserializeUncached(key);
    if (key.length() <= MAX_KEY_LENGTH) {
      if (BY_KEY.size() >= MAX_ENTRIES) {
        BY_KEY.clear();
      }
      BY_KEY.put(key, element);
    }
    return element;
  }
}
