package io.binnacle.kernel.registry;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The writes that this server has begun and that have not returned yet. When the store reports one
/// of them, the watch cache finds its object here and need not decode it. So the cache and the
/// response to the write share one [ObjectVersion]. Thread-safe.
final class PendingWrites {
  private final Map<Bytes, Write> writes = new ConcurrentHashMap<>();

  /// One write that has not returned yet.
  static final class Write {
    private final ObjectKey key;
    private final ObjectValue value;
    private final Bytes stored;
    private final VersionContext context;
    private @Nullable ObjectVersion version;

    Write(ObjectKey key, ObjectValue value, Bytes stored, VersionContext context) {
      this.key = StorageKeys.sharingNamespace(key);
      this.value = value;
      this.stored = stored;
      this.context = context;
    }

    Bytes stored() {
      return stored;
    }

    /// Returns the object as this write stored it at a revision: the same instance at each call.
    ObjectVersion version(long revision) {
      return version(revision, stored);
    }

    /// @param bytes the store's own copy of the JSON, so that there is no other in memory
    private synchronized ObjectVersion version(long revision, Bytes bytes) {
      ObjectVersion cached = version;
      if (cached == null || cached.revision() != revision) {
        cached = ObjectVersion.of(key, revision, value, bytes, context);
        version = cached;
      }
      return cached;
    }
  }

  void begin(Bytes storageKey, Write write) {
    writes.put(storageKey, write);
  }

  void end(Bytes storageKey, Write write) {
    writes.remove(storageKey, write);
  }

  /// Returns the object that was written at a revision, if its write is still pending here.
  Optional<ObjectVersion> find(Bytes storageKey, long revision, Bytes stored) {
    Write write = writes.get(storageKey);
    return write != null && write.stored.equals(stored)
        ? Optional.of(write.version(revision, stored))
        : Optional.empty();
  }
}
