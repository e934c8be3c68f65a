package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.model.ObjectKey;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The objects of one resource that are encrypted with a key that this server does not have, with
/// the reasons for whoever needs them. As long as there are any, the resource has neither lists nor
/// watches, since they would lack those objects. Thread-safe.
final class UnreadableObjects {
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final String prefix;
  private volatile Map<String, String> reasons = Map.of();
  private long retryAt;

  /// The object that was tried last.
  private String retried = "";

  /// @param prefix the prefix of the resource's keys in the store
  UnreadableObjects(String prefix) {
    this.prefix = prefix;
  }

  synchronized void replace(Map<ObjectKey, String> current) {
    Map<String, String> byKey = new TreeMap<>();
    current.forEach((key, reason) -> byKey.put(StorageKeys.relative(key), reason));
    reasons = byKey;
  }

  synchronized void add(ObjectKey key, String reason) {
    Map<String, String> more = new TreeMap<>(reasons);
    more.put(StorageKeys.relative(key), reason);
    reasons = more;
  }

  /// Forgets an object that has been replaced or deleted.
  void remove(ObjectKey key) {
    if (!reasons.isEmpty()) {
      synchronized (this) {
        Map<String, String> fewer = new TreeMap<>(reasons);
        fewer.remove(StorageKeys.relative(key));
        reasons = fewer;
      }
    }
  }

  boolean isEmpty() {
    return reasons.isEmpty();
  }

  /// @throws ApiException if this object cannot be read
  void requireReadable(ObjectKey key) {
    Map<String, String> current = reasons;
    String reason = current.isEmpty() ? null : current.get(StorageKeys.relative(key));
    if (reason != null) {
      throw ApiErrors.undecryptable(reason);
    }
  }

  /// @throws ApiException if any object cannot be read
  void requireAllReadable() {
    Map<String, String> current = reasons;
    if (!current.isEmpty()) {
      Map.Entry<String, String> first = current.entrySet().iterator().next();
      throw ApiErrors.undecryptable(
          "unable to transform key \"" + prefix + first.getKey() + "\": " + first.getValue());
    }
  }

  /// Returns an object to try again, at most once a second: each in turn, since the key of one may
  /// be lost for good.
  ///
  /// @param now the monotonic clock
  Optional<ObjectKey> next(long now) {
    if (reasons.isEmpty()) {
      return Optional.empty();
    }
    synchronized (this) {
      if (retryAt != 0 && now - retryAt < 0) {
        return Optional.empty();
      }
      retryAt = now + RETRY_NANOS;
      Set<String> keys = reasons.keySet();
      Optional<String> next =
          keys.stream()
              .filter(key -> key.compareTo(retried) > 0)
              .findFirst()
              .or(() -> keys.stream().findFirst());
      retried = next.orElse("");
      return next.map(StorageKeys::parse);
    }
  }
}
