package io.binnacle.tck.storage;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The maintenance functions of the reference store: compaction, quota, status and hash.
/// Thread-safe.
final class ReferenceMaintenance implements Maintenance, Maintenance.Purging {
  private static final int SAMPLES = 64;

  private final ReferenceStore store;
  private final Duration compactionInterval;

  /// The durations of the latest commits: a ring buffer, whose unused elements are 0. Guarded by
  /// itself.
  private final long[] commitNanos = new long[SAMPLES];

  private int commitCount;
  private volatile long quota;

  /// The bytes of the live keys and values. Written under the store's lock.
  private volatile long bytes;

  private @Nullable Thread compactor;

  ReferenceMaintenance(ReferenceStore store, Duration compactionInterval) {
    this.store = store;
    this.compactionInterval = compactionInterval;
  }

  void copyFrom(ReferenceMaintenance other) {
    quota = other.quota;
    bytes = other.bytes;
  }

  void start() {
    if (!compactionInterval.isZero()) {
      compactor = Thread.ofVirtual().name("memory-compaction").start(this::compactByAge);
    }
  }

  void stop() {
    if (compactor != null) {
      compactor.interrupt();
    }
  }

  @Override
  public void compact(long revision) throws StorageException {
    store.compact(revision);
  }

  @Override
  public long compactedRevision() {
    return store.compactedRevision();
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    throw unsupported();
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    throw unsupported();
  }

  @Override
  public Optional<Purging> purging() {
    return Optional.of(this);
  }

  @Override
  public StorageStatus status() throws StorageException {
    Page newest = store.entries(KeyRange.all(), OptionalLong.empty());
    long bytesOnDisk = 0;
    Duration fsync = Duration.ZERO;
    return new StorageStatus(
        newest.revision(),
        store.compactedRevision(),
        newest.entries().size(),
        bytesOnDisk,
        bytes,
        quota,
        fsync,
        medianCommit());
  }

  @Override
  public void defragment() throws StorageException {
    store.checkServing();
  }

  /// There are no files.
  @Override
  public void purgeHistory() throws StorageException {
    store.checkServing();
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    List<Entry> entries = store.entries(KeyRange.all(), OptionalLong.of(revision)).entries();
    return new StoreHash(revision, store.compactedRevision(), digest(entries));
  }

  /// Returns the digest that [StoreHash] specifies.
  static Bytes digest(List<Entry> entries) {
    MessageDigest digest = sha256();
    for (Entry entry : entries) {
      add(digest, entry.key());
      add(digest, entry.value());
      digest.update(
          ByteBuffer.allocate(3 * Long.BYTES)
              .putLong(entry.createRevision())
              .putLong(entry.modRevision())
              .putLong(entry.version())
              .array());
    }
    return Bytes.wrap(digest.digest());
  }

  @Override
  public void quota(long limit) throws StorageException {
    store.checkServing();
    quota = limit;
  }

  /// Refuses commits with puts once the quota is reached. The caller holds the store's lock.
  void checkQuota(List<Change> changes) throws StorageException {
    if (quota > 0
        && bytes >= quota
        && changes.stream().anyMatch(change -> change instanceof Change.Put)) {
      throw new StorageException(
          StorageException.Code.NO_SPACE,
          "the store holds " + bytes + " bytes; its quota is " + quota);
    }
  }

  /// Updates the size of the live data. The caller holds the store's lock.
  void updateSize(List<Event> events) {
    long total = bytes;
    for (Event event : events) {
      total -= event.previous().map(ReferenceMaintenance::size).orElse(0L);
      if (event instanceof Event.Put put) {
        total += size(put.entry());
      }
    }
    bytes = total;
  }

  void recordCommitTime(long nanos) {
    synchronized (commitNanos) {
      commitNanos[commitCount++ % SAMPLES] = nanos;
    }
  }

  private Duration medianCommit() {
    synchronized (commitNanos) {
      int filled = Math.min(commitCount, SAMPLES);
      long[] sorted = Arrays.copyOf(commitNanos, filled);
      Arrays.sort(sorted);
      return filled == 0 ? Duration.ZERO : Duration.ofNanos(sorted[filled / 2]);
    }
  }

  /// After each interval, compacts to the revision that was the newest when the interval began, so
  /// that all younger history stays.
  private void compactByAge() {
    try {
      long before = store.newest();
      while (true) {
        Thread.sleep(compactionInterval);
        long now = store.newest();
        store.compact(before);
        before = now;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (StorageException e) {
      // The store closed between two rounds: there is nothing left to compact.
    }
  }

  private static long size(Entry entry) {
    return (long) entry.key().length() + entry.value().length();
  }

  private static void add(MessageDigest digest, Bytes bytes) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).array());
    digest.update(bytes.unsafeArray());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  private static StorageException unsupported() {
    return new StorageException(
        StorageException.Code.UNSUPPORTED, "a store in memory has no snapshots");
  }
}
