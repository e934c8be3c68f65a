package io.binnacle.cluster.maintenance;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The storage quota of this server. The store itself has a higher limit: between the two is the
/// reserve, which only some writes may use ([QuotaStore]). The keys of etcd's clients do not count
/// for it: they have a quota and a reserve of their own, which the store's limit includes.
///
/// Thread-safe, but only one thread at a time may apply and check the quota.
public final class StorageQuota {
  private static final Logger LOG = LoggerFactory.getLogger(StorageQuota.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final long NONE = 0;

  /// The reserve is a share of the quota within these bounds. A deletion with finalizers or a grace
  /// period adds about a hundred bytes to an object of some kilobytes before it frees them all.
  private static final int RESERVE_DIVISOR = 64;

  private static final long SMALLEST_RESERVE = 1L << 20;
  private static final long LARGEST_RESERVE = 64L << 20;

  /// The reserve of etcd's clients is for the requests that are under way when they reach their
  /// quota, on all servers.
  private static final int ETCD_RESERVE_DIVISOR = 16;

  private static final long SMALLEST_ETCD_RESERVE = 16L << 20;

  private final StorageBackend storage;
  private final Optional<EtcdQuota> etcd;
  private final QuotaSetting setting;
  private volatile long bytes = NONE;
  private boolean applied;
  private boolean wasReached;

  public StorageQuota(StorageBackend storage, QuotaSetting setting) {
    this(storage, setting, Optional.empty());
  }

  /// @param etcd the part of the store that does not count for this quota
  public StorageQuota(StorageBackend storage, QuotaSetting setting, Optional<EtcdQuota> etcd) {
    this.storage = storage;
    this.etcd = etcd;
    this.setting = setting;
  }

  /// Returns the quota; 0 for none, and until it is applied.
  public long bytes() {
    return bytes;
  }

  boolean isReached(StorageStatus status) {
    long quota = bytes;
    return quota != NONE && usedBytes(status) >= quota;
  }

  /// Returns the size of the data that counts for the quota.
  public long usedBytes(StorageStatus status) {
    return Math.max(
        0, status.bytesInUse() - etcd.map(share -> share.bytesInUse().getAsLong()).orElse(0L));
  }

  Optional<EtcdQuota> etcdQuota() {
    return etcd;
  }

  private long storeLimit(long quota, StorageStatus status) {
    if (quota == NONE || etcd.filter(share -> share.quotaBytes() == NONE).isPresent()) {
      return NONE;
    }
    if (setting instanceof QuotaSetting.OfEtcd) {
      return withEtcdReserve(quota, status.bytesInUse());
    }
    return quota
        + Math.clamp(quota / RESERVE_DIVISOR, SMALLEST_RESERVE, LARGEST_RESERVE)
        + etcd.map(share -> withEtcdReserve(share.quotaBytes(), share.bytesInUse().getAsLong()))
            .orElse(0L);
  }

  /// Clients whose data is above their quota need the reserve too: deleting a range and clearing an
  /// alarm are puts for the store.
  private static long withEtcdReserve(long quota, long bytesInUse) {
    return Math.max(quota, bytesInUse)
        + Math.max(SMALLEST_ETCD_RESERVE, quota / ETCD_RESERVE_DIVISOR);
  }

  /// Checks the quota until interrupted.
  public void run(ServerTime time) throws InterruptedException {
    while (true) {
      time.rest(INTERVAL);
      try {
        applyAndCheck();
      } catch (StorageException e) {
        LOG.atWarn().addKeyValue("cause", e.getMessage()).log("cannot check the storage quota");
      }
    }
  }

  /// Applies the quota if necessary, and logs when usage has reached it or fallen below it. Does
  /// nothing while the store is unavailable, for example without a leader.
  ///
  /// @throws StorageException when the store does not support the configured quota, or is damaged
  public void applyAndCheck() throws StorageException {
    try {
      if (!applied) {
        apply(storage.maintenance().status());
        applied = true;
      }
      logChange(storage.maintenance().status());
    } catch (StorageException e) {
      if (e.kind() != ErrorKind.UNAVAILABLE && e.kind() != ErrorKind.INDETERMINATE) {
        throw e;
      }
      LOG.atDebug()
          .addKeyValue("cause", e.getMessage())
          .log("the store is unavailable; checking the storage quota later");
    }
  }

  private void apply(StorageStatus status) throws StorageException {
    long quota =
        switch (setting) {
          case QuotaSetting.Fixed(long configured) -> configured;
          case QuotaSetting.OfEtcd(long configured) -> configured;
          case QuotaSetting.FitsHeap heap -> heap.bytes(usedBytes(status));
        };
    long limit = storeLimit(quota, status);
    if (status.quotaBytes() != limit) {
      try {
        storage.maintenance().quota(limit);
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.UNSUPPORTED
            || setting instanceof QuotaSetting.Fixed) {
          throw e;
        }
        LOG.atDebug().log("the store has no quota of its own; only this server enforces it");
      }
    }
    bytes = quota;
    if (setting instanceof QuotaSetting.FitsHeap(long heapBytes, double _)) {
      LOG.atInfo()
          .addKeyValue("quotaBytes", quota)
          .addKeyValue("bytesInUse", usedBytes(status))
          .addKeyValue("heapBytes", heapBytes)
          .log("the storage quota is based on the heap size; set --storage-quota to override it");
    }
  }

  private void logChange(StorageStatus status) {
    boolean reachedNow = isReached(status);
    if (reachedNow && !wasReached) {
      LOG.atError()
          .addKeyValue("bytesInUse", usedBytes(status))
          .addKeyValue("quotaBytes", bytes)
          .log(
              setting instanceof QuotaSetting.OfEtcd
                  ? "storage quota reached; delete keys, or set a higher --etcd-quota"
                  : "storage quota reached; delete objects, or set a higher --storage-quota");
    } else if (!reachedNow && wasReached) {
      LOG.atInfo()
          .addKeyValue("bytesInUse", usedBytes(status))
          .addKeyValue("quotaBytes", bytes)
          .log("storage usage is below the quota again");
    }
    wasReached = reachedNow;
  }
}
