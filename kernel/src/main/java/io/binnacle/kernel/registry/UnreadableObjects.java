package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.model.ObjectKey;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The objects of one resource that are encrypted with a key that this server does not have.
/// Thread-safe.
final class UnreadableObjects {
  static final PersistentTree<ObjectKey, UnreadableObject> NONE =
      StorageKeys.emptyTree(UnreadableObject::key);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final String prefix;
  private volatile PersistentTree<ObjectKey, UnreadableObject> objects = NONE;
  private long retryAt;

  /// The object that was tried last.
  private ObjectKey retried = new ObjectKey("", "");

  /// @param prefix the prefix of the resource's keys in the store
  UnreadableObjects(String prefix) {
    this.prefix = prefix;
  }

  synchronized void replace(Map<ObjectKey, String> reasons) {
    PersistentTree<ObjectKey, UnreadableObject> all = NONE;
    for (Map.Entry<ObjectKey, String> reason : reasons.entrySet()) {
      all = all.with(new UnreadableObject(prefix, reason.getKey(), reason.getValue()));
    }
    objects = all;
  }

  synchronized void add(ObjectKey key, String reason) {
    objects = objects.with(new UnreadableObject(prefix, key, reason));
  }

  /// Forgets an object that has been replaced or deleted.
  synchronized void remove(ObjectKey key) {
    objects = objects.without(key);
  }

  boolean isEmpty() {
    return objects.size() == 0;
  }

  PersistentTree<ObjectKey, UnreadableObject> all() {
    return objects;
  }

  /// @throws ApiException if this object cannot be read
  void requireReadable(ObjectKey key) {
    Optional<UnreadableObject> unreadable = objects.get(key);
    if (unreadable.isPresent()) {
      throw ApiErrors.undecryptable(unreadable.get().reason());
    }
  }

  /// Returns an object to try again, at most once a second: each in turn, since the key of one may
  /// be lost for good.
  ///
  /// @param now the monotonic clock
  Optional<ObjectKey> next(long now) {
    if (isEmpty()) {
      return Optional.empty();
    }
    synchronized (this) {
      if (retryAt != 0 && now - retryAt < 0) {
        return Optional.empty();
      }
      retryAt = now + RETRY_NANOS;
      Optional<ObjectKey> next =
          firstFrom(new ObjectKey(retried.namespace(), retried.name() + "\u0000"))
              .or(() -> firstFrom(new ObjectKey("", "")));
      retried = next.orElse(retried);
      return next;
    }
  }

  private Optional<ObjectKey> firstFrom(ObjectKey key) {
    Iterator<UnreadableObject> rest = objects.range(key, _ -> true).iterator();
    return rest.hasNext() ? Optional.of(rest.next().key()) : Optional.empty();
  }
}
