package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.etcd.jetcd.api.RangeRequest;
import java.util.concurrent.atomic.AtomicLong;

/// Finds the oldest revision that etcd still has. etcd does not report it, and any of its clients
/// can compact, so this class searches for it with reads. Thread-safe.
final class CompactedRevision {
  private final EtcdClient client;
  private final Keyspace keyspace;

  /// An etcd revision below which none of the store's revisions can be read.
  private final AtomicLong lowerBound;

  CompactedRevision(EtcdClient client, Keyspace keyspace) {
    this.client = client;
    this.keyspace = keyspace;
    boolean isRestored = keyspace.store().firstRevision() > StoreRecord.EMPTY_REVISION;
    this.lowerBound = new AtomicLong(isRestored ? keyspace.base() : keyspace.base() - 1);
  }

  /// Returns the store's oldest readable revision; 0 if it has all of them.
  long get() throws StorageException {
    Deadline deadline = Deadline.usual();
    long low = lowerBound.get();
    if (isCompacted(low, deadline)) {
      low++;
      for (long high = client.newestRevision(); low < high; ) {
        long middle = low + (high - low) / 2;
        if (isCompacted(middle, deadline)) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
    }
    return keyspace.fromEtcd(lowerBound.accumulateAndGet(low, Math::max));
  }

  private boolean isCompacted(long etcdRevision, Deadline deadline) throws StorageException {
    RangeRequest read =
        RangeRequest.newBuilder()
            .setKey(keyspace.layout().storeRecord())
            .setRevision(etcdRevision)
            .setCountOnly(true)
            .build();
    try {
      client.readSerializable(read, deadline);
      return false;
    } catch (StorageException e) {
      return switch (e.reason()) {
        case COMPACTED -> true;
        case FUTURE_REVISION -> false;
        default -> throw e;
      };
    }
  }

  /// @throws StorageException `COMPACTED` if the store no longer has the revision
  void requireKept(long revision) throws StorageException {
    if (revision < keyspace.store().firstRevision()
        || isCompacted(keyspace.toEtcd(revision), Deadline.usual())) {
      throw failure(revision);
    }
  }

  /// Returns the failure for a revision that is known to be compacted.
  StorageException failure(long revision) throws StorageException {
    if (revision >= keyspace.store().firstRevision()) {
      advanceTo(revision + 1);
    }
    long oldest = get();
    return new StorageException(
        Code.COMPACTED, "revision " + revision + " is compacted; the oldest is " + oldest, oldest);
  }

  /// Records that etcd has compacted the revisions below this one.
  void advanceTo(long revision) {
    lowerBound.accumulateAndGet(keyspace.toEtcd(revision), Math::max);
  }
}
