package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.kernel.registry.EncryptedValue;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// A store that enforces the storage quota. When the quota is reached, it refuses writes that add
/// data, except for those that free space or that keep the cluster running.
///
/// The exceptions are deletions, updates that do not enlarge an object, small updates of objects
/// that are being deleted, such as namespaces, and the Leases of controllers, nodes and servers.
///
/// Thread-safe.
public final class QuotaStore implements DelegatingStore {
  /// The keys that controllers, nodes and servers write to show that they run.
  private static final List<String> PRESENCE =
      List.of(
          "/registry/leases/",
          "/registry/services/endpoints/default/kubernetes",
          "/registry/endpointslices/default/kubernetes");

  private static final Bytes OBJECT_START = Bytes.utf8("{");

  /// The most by which a write that uses the reserve may enlarge an object.
  private static final int MAX_GROWTH = 16 << 10;

  /// The size is measured again when one eighth of the remaining space has been written. Other
  /// servers of the cluster may write as much in the meantime.
  private static final int REMAINING_SPACE_PARTS = 8;

  /// The maximum age of the measured size, while the data is below the quota and when it has
  /// reached it.
  private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long MAX_AGE_WHEN_FULL_NANOS = Duration.ofMillis(100).toNanos();

  private final StorageBackend storage;
  private final Store store;
  private final StorageQuota quota;
  private final LongSupplier nanoTime;

  /// The bytes written through this server since the size was measured.
  private final AtomicLong writtenBytes = new AtomicLong();

  /// The size of the data when it was last measured. It begins above every quota, so that it is
  /// measured before the first write.
  private volatile long usedBytes = Long.MAX_VALUE;

  private volatile long measuredAt;

  public QuotaStore(StorageBackend storage, StorageQuota quota, LongSupplier nanoTime) {
    this.storage = storage;
    this.store = storage.store();
    this.quota = quota;
    this.nanoTime = nanoTime;
    this.measuredAt = nanoTime.getAsLong() - MAX_AGE_NANOS;
  }

  @Override
  public Store delegate() {
    return store;
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    long limit = quota.bytes();
    boolean hasPuts = commit.changes().stream().anyMatch(change -> change instanceof Change.Put);
    if (limit > 0
        && hasPuts
        && isFull(limit)
        && !isAllowedWhenFull(store, commit, /* hasReserve= */ true)) {
      throw new StorageException(
          StorageException.Code.NO_SPACE,
          "the store holds " + usedBytes + " bytes; its quota is " + limit);
    }
    CommitResult result = store.commit(commit);
    writtenBytes.addAndGet(size(commit.changes()));
    return result;
  }

  private static long size(List<Change> changes) {
    long size = 0;
    for (Change change : changes) {
      size +=
          switch (change) {
            case Change.Put put -> put.key().length() + put.value().length();
            case Change.Delete delete -> delete.key().length();
          };
    }
    return size;
  }

  private boolean isFull(long limit) {
    long now = nanoTime.getAsLong();
    long age = now - measuredAt;
    long remaining = limit - usedBytes;
    if (writtenBytes.get() < remaining / REMAINING_SPACE_PARTS && age < MAX_AGE_NANOS) {
      return false;
    }
    if (writtenBytes.get() > 0 || age >= MAX_AGE_WHEN_FULL_NANOS) {
      try {
        if (remaining > 0) {
          // First, or all commits that arrive meanwhile would measure too.
          measuredAt = now;
        }
        writtenBytes.set(0);
        usedBytes = quota.usedBytes(storage.maintenance().status());
        measuredAt = now;
      } catch (StorageException unavailable) {
        // The commit will fail too, or the store's own limit holds.
        return false;
      }
    }
    return usedBytes >= limit;
  }

  /// Whether a commit is one of the exceptions.
  ///
  /// @param hasReserve false to allow only the exceptions that enlarge nothing
  public static boolean isAllowedWhenFull(Store store, Commit commit, boolean hasReserve)
      throws StorageException {
    for (Change change : commit.changes()) {
      if (change instanceof Change.Put put
          && !isAllowed(store, put, commit.deadline(), hasReserve)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAllowed(
      Store store, Change.Put put, Deadline deadline, boolean hasReserve) throws StorageException {
    ReadOptions newest = new ReadOptions(Consistency.LOCAL, OptionalLong.empty(), deadline);
    Optional<Entry> replaced = store.read(put.key(), newest).entry();
    int growth = put.value().length() - replaced.map(entry -> entry.value().length()).orElse(0);
    if (replaced.isPresent() && growth <= 0) {
      return true;
    }
    String key = put.key().utf8();
    // A caller below the encryption cannot tell whether an update marks the object as deleted.
    boolean mayBeDeletion =
        replaced.isPresent() && EncryptedValue.isEncrypted(put.value().unsafeArray());
    return hasReserve
        && growth <= MAX_GROWTH
        && (mayBeDeletion
            || PRESENCE.stream().anyMatch(key::startsWith)
            || isBeingDeleted(put.value()));
  }

  /// Returns false for a value that is no JSON object.
  private static boolean isBeingDeleted(Bytes value) {
    return value.startsWith(OBJECT_START)
        && JsonReader.readStored(value.unsafeArray())
            .at("metadata", "deletionTimestamp")
            .isPresent();
  }
}
