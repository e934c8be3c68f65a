package io.binnacle.kernel.registry;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The writes of this server that the watch cache has not received yet. When the store reports one
/// of them, the cache finds its object here and need not decode it. So the cache and the response
/// to the write share their [DerivedForms]. Thread-safe.
final class PendingWrites {
  /// Limits the JSON of the committed writes, in case the cache falls behind.
  static final int MAX_COMMITTED_BYTES = 2 << 20;

  /// The writes that have not returned, by their storage keys.
  private final Map<Bytes, Write> writes = new ConcurrentHashMap<>();

  /// The writes that returned before the cache had them, by their revisions. Guarded by `this`,
  /// like the next three fields.
  private final TreeMap<Long, Committed> committed = new TreeMap<>();

  private final Map<Bytes, Long> newestCommitted = new HashMap<>();
  private long committedBytes;
  private long cachedRevision;

  private record Committed(Bytes storageKey, Write write) {}

  /// One write of an object.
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

    /// Returns the object as this write stored it at a revision.
    synchronized ObjectVersion version(long revision) {
      if (version == null || version.revision() != revision) {
        version = ObjectVersion.of(key, revision, value, stored, context);
      }
      return version;
    }
  }

  void begin(Bytes storageKey, Write write) {
    writes.put(storageKey, write);
  }

  /// Keeps a write beyond its [#end], until the cache has its revision.
  synchronized void keepUntilCached(Bytes storageKey, Write write, long revision) {
    if (revision > cachedRevision
        && committedBytes + write.stored.length() <= MAX_COMMITTED_BYTES
        && committed.putIfAbsent(revision, new Committed(storageKey, write)) == null) {
      committedBytes += write.stored.length();
      newestCommitted.merge(storageKey, revision, Math::max);
    }
  }

  /// Returns the revision of the newest write of a key that is kept here, or else 0.
  synchronized long committedRevision(Bytes storageKey) {
    return newestCommitted.getOrDefault(storageKey, 0L);
  }

  /// Called when the cache has all changes up to a revision.
  synchronized void forgetUpTo(long revision) {
    cachedRevision = Math.max(cachedRevision, revision);
    while (!committed.isEmpty() && committed.firstKey() <= revision) {
      Map.Entry<Long, Committed> oldest = committed.pollFirstEntry();
      committedBytes -= oldest.getValue().write().stored.length();
      newestCommitted.remove(oldest.getValue().storageKey(), oldest.getKey());
    }
  }

  void end(Bytes storageKey, Write write) {
    writes.remove(storageKey, write);
  }

  /// Returns the object that was written at a revision, if its write is still pending here.
  ///
  /// @param stored the store's own copy of the JSON, so that the cache keeps no other in memory
  Optional<ObjectVersion> find(Bytes storageKey, long revision, Bytes stored) {
    // In this order, since a write is among the committed ones before it ends.
    Write running = writes.get(storageKey);
    Write write = findCommitted(storageKey, revision).orElse(running);
    return write != null && write.stored.equals(stored)
        ? Optional.of(write.version(revision).withStored(stored))
        : Optional.empty();
  }

  private synchronized Optional<Write> findCommitted(Bytes storageKey, long revision) {
    Committed found = committed.get(revision);
    return found != null && found.storageKey().equals(storageKey)
        ? Optional.of(found.write())
        : Optional.empty();
  }
}
