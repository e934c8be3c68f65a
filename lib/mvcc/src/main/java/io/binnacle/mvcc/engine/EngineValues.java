package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.StoreRevision;
import io.binnacle.mvcc.ValueCache;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Hands out values that are read from the engine when they are needed. Thread-safe.
///
/// Such a value must work for as long as it is reachable, even after a compaction. So each has one
/// instance, and the instances of replaced values are tracked for the [HistoryCleaner].
final class EngineValues {
  private final OpenEngine engine;
  private final ValueCache cache;
  private final ReferenceQueue<Value> unreachable = new ReferenceQueue<>();

  /// Guarded by this.
  private final Map<Version, Replaced> replaced = new HashMap<>();

  private record Version(Bytes key, long revision) {}

  /// A value that is no longer live, for as long as something refers to it.
  static final class Replaced extends WeakReference<Value> {
    private final Version version;
    private final int length;

    private Replaced(Value value, ReferenceQueue<Value> queue) {
      super(value, queue);
      this.version = new Version(value.key, value.revision);
      this.length = value.length;
    }

    int length() {
      return length;
    }

    boolean isInUse() {
      return !refersTo(null);
    }

    /// Makes the value independent of its row.
    void moveToHeap() throws StorageException {
      Value value = get();
      if (value != null) {
        value.moveToHeap();
      }
    }
  }

  /// A value that has its own row.
  final class Value extends ValueCache.Value {
    private final Bytes key;
    private final long revision;
    private final int length;
    private final int checksum;
    private volatile byte @Nullable [] contents;
    private boolean isOnlyInHeap;

    private Value(Bytes key, long revision, int length, int checksum) {
      this.key = key;
      this.revision = revision;
      this.length = length;
      this.checksum = checksum;
    }

    @Override
    public int length() {
      return length;
    }

    @Override
    public byte[] load() {
      byte[] cached = contents;
      if (cached != null) {
        return cached;
      }
      try {
        byte[] read = read();
        contents = read;
        cache.add(this);
        return read;
      } catch (StorageException e) {
        cached = contents; // It may have moved to the heap meanwhile.
        if (cached != null) {
          return cached;
        }
        throw new UncheckedIOException(e.getMessage(), new IOException(e.getMessage(), e));
      } finally {
        Reference.reachabilityFence(this); // Otherwise the row could be deleted during the read.
      }
    }

    byte[] read() throws StorageException {
      Optional<StorageEngine.Row> row = engine.get(Layout.key(Layout.VALUE, revision, key));
      if (row.isEmpty() || Layout.checksum(row.get().value().unsafeArray()) != checksum) {
        throw Layout.damaged(
            "the value of %s at revision %d %s"
                .formatted(
                    key, revision, row.isEmpty() ? "is missing" : "does not match its checksum"));
      }
      return row.get().value().unsafeArray();
    }

    private void moveToHeap() throws StorageException {
      byte[] read = read();
      synchronized (this) {
        contents = read;
        isOnlyInHeap = true;
      }
    }

    @Override
    protected synchronized void dropCachedCopy() {
      if (!isOnlyInHeap) {
        contents = null;
      }
    }
  }

  /// @param cacheBytes the limit for the values that stay in the heap after they were read
  EngineValues(OpenEngine engine, long cacheBytes) {
    this.engine = engine;
    this.cache = new ValueCache(cacheBytes);
  }

  /// Returns the value behind these bytes; empty for a short one.
  static Optional<Value> of(Bytes bytes) {
    return bytes.source().orElse(null) instanceof Value value
        ? Optional.of(value)
        : Optional.empty();
  }

  /// Decodes a change. Its value must pass [#canonical] unless the store is being loaded.
  Layout.StoredChange decode(StorageEngine.Row row) throws StorageException {
    return Layout.decode(
        row,
        (key, revision, length, checksum) -> Bytes.of(new Value(key, revision, length, checksum)));
  }

  /// Returns a new value in a form that leaves the heap once it is [#written].
  Bytes create(Bytes key, long revision, Bytes contents) {
    byte[] array = contents.unsafeArray();
    if (!Layout.isSeparate(array.length)) {
      return contents;
    }
    Value value = new Value(key, revision, array.length, Layout.checksum(array));
    value.contents = array;
    return Bytes.of(value);
  }

  /// Called when a revision is durable, and before it is published.
  void written(StoreRevision revision) {
    for (Event event : revision.events()) {
      event.previous().flatMap(previous -> of(previous.value())).ifPresent(this::track);
      if (event instanceof Event.Put put) {
        of(put.entry().value()).ifPresent(cache::add);
      }
    }
  }

  /// Returns the one instance of a value that was read from the history.
  Bytes canonical(Bytes bytes, StoreRevision newest) {
    return of(bytes)
        .map(
            value ->
                newest
                    .state()
                    .get(value.key)
                    .filter(live -> live.modRevision() == value.revision)
                    .map(Entry::value)
                    .orElseGet(() -> Bytes.of(track(value))))
        .orElse(bytes);
  }

  /// Returns a replaced value if something may still refer to it.
  synchronized Optional<Replaced> inUse(Bytes key, long revision) {
    return Optional.ofNullable(replaced.get(new Version(key, revision))).filter(Replaced::isInUse);
  }

  /// Finds out now which replaced values are in use.
  void collectGarbage() {
    cache.clear(); // It would keep values reachable.
    System.gc();
  }

  private synchronized Value track(Value value) {
    while (unreachable.poll() instanceof Replaced gone) {
      replaced.remove(gone.version, gone);
    }
    Replaced known = replaced.get(new Version(value.key, value.revision));
    Value instance = known == null ? null : known.get();
    if (instance != null) {
      return instance;
    }
    Replaced reference = new Replaced(value, unreachable);
    replaced.put(reference.version, reference);
    return value;
  }
}
