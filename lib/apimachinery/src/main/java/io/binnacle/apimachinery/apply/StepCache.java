package io.binnacle.apimachinery.apply;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Caches decoded steps: objects of a kind have much the same fields, and every write reads them.
/// Thread-safe.
final class StepCache {
  /// The cache has a limit, since clients choose the names. When it is full, it is cleared, so that
  /// a client with many names does not fill it for good.
  private static final int MAX_ENTRIES = 16_384;

  private static final int MAX_KEY_LENGTH = 128;

  private static final Map<String, Optional<Step>> BY_KEY = new ConcurrentHashMap<>();

  private StepCache() {}

  static Optional<Step> decode(String key) throws MalformedFieldsException {
    Optional<Step> cached = BY_KEY.get(key);
    if (cached != null) {
      return cached;
    }
    Optional<Step> step = Step.decode(key);
    if (key.length() <= MAX_KEY_LENGTH) {
      if (BY_KEY.size() >= MAX_ENTRIES) {
        BY_KEY.clear();
      }
      BY_KEY.put(key, step);
    }
    return step;
  }
}
