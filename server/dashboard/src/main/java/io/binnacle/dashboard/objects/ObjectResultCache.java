package io.binnacle.dashboard.objects;

import io.binnacle.kernel.registry.ObjectVersion;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.WeakHashMap;
import java.util.function.Function;

/// Keeps what views compute from object versions, such as the keys of the column that is sorted, so
/// that a repeated request parses only what has changed. A result goes with its version, and the
/// garbage collector may drop all of them. Thread-safe.
public final class ObjectResultCache {
  private static final int MAX_FUNCTIONS = 64;

  /// About 70 MB of sort keys.
  private static final int MAX_RESULTS = 500_000;

  /// What one request can use. These are kept even if they have more than `MAX_RESULTS`.
  private static final int MIN_FUNCTIONS = 5;

  /// The least recently used function is first.
  private final SequencedMap<Object, SoftReference<Map<ObjectVersion, Object>>> byFunction =
      new LinkedHashMap<>();

  /// Returns the function with a cache.
  ///
  /// @param identity equal only for functions that have equal results
  @SuppressWarnings("unchecked")
  public <T> Function<ObjectVersion, T> cached(
      Object identity, Function<ObjectVersion, T> function) {
    Map<ObjectVersion, Object> results = resultsOf(identity);
    return object -> {
      T result = (T) results.get(object);
      if (result == null) {
        // Without a lock, since the store may have to read the object from a file.
        result = function.apply(object);
        results.put(object, result);
      }
      return result;
    };
  }

  private synchronized Map<ObjectVersion, Object> resultsOf(Object identity) {
    SoftReference<Map<ObjectVersion, Object>> known = byFunction.get(identity);
    Map<ObjectVersion, Object> results = known == null ? null : known.get();
    if (known == null || results == null) {
      results = Collections.synchronizedMap(new WeakHashMap<>());
      known = new SoftReference<>(results);
    }
    byFunction.putLast(identity, known);
    while (byFunction.size() > MAX_FUNCTIONS
        || (byFunction.size() > MIN_FUNCTIONS && countResults() > MAX_RESULTS)) {
      byFunction.pollFirstEntry();
    }
    return results;
  }

  private long countResults() {
    return byFunction.values().stream()
        .map(SoftReference::get)
        .mapToLong(results -> results == null ? 0 : results.size())
        .sum();
  }
}
