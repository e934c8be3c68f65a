package io.binnacle.cluster.maintenance;

import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.StorageStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// Metrics of the store. The status of the store is read at most once a second. Thread-safe.
public final class StoreMetrics {
  private static final long MAX_STATUS_AGE_NANOS = Duration.ofSeconds(1).toNanos();

  private final StorageBackend storage;
  private final LongSupplier nanoTime;
  private Optional<StorageStatus> status = Optional.empty();
  private long readAt;

  private StoreMetrics(StorageBackend storage, LongSupplier nanoTime) {
    this.storage = storage;
    this.nanoTime = nanoTime;
    // So long ago that the first call of `status` reads the status.
    this.readAt = nanoTime.getAsLong() - MAX_STATUS_AGE_NANOS;
  }

  /// Registers the metrics of a started store.
  ///
  /// @param etcd creates those with etcd's names
  public static void register(
      StorageBackend storage,
      StorageQuota quota,
      Meters meters,
      Meters etcd,
      LongSupplier nanoTime) {
    StoreMetrics metrics = new StoreMetrics(storage, nanoTime);
    // Alert rules compare the size with the quota, which limits keys and values. What else is on
    // the disk cannot be given back by the defragmentation that they advise.
    metrics.statusGauge(etcd, "etcd_mvcc_db_total_size_in_bytes", quota::usedBytes);
    metrics.statusGauge(etcd, "etcd_mvcc_db_total_size_in_use_in_bytes", quota::usedBytes);
    metrics.statusGauge(etcd, "apiserver_storage_size_bytes", StorageStatus::bytesOnDisk);
    etcd.gauge("etcd_server_quota_backend_bytes", quota::bytes);
    etcd.gauge("etcd_server_is_leader", () -> isLeader(storage) ? 1 : 0);
    metrics.statusGauge(meters, "revision", StorageStatus::revision);
    metrics.statusGauge(meters, "compacted_revision", StorageStatus::compactedRevision);
    metrics.statusGauge(meters, "keys", StorageStatus::keys);
    metrics.statusGauge(meters, "disk_bytes", StorageStatus::bytesOnDisk);
    metrics.statusGauge(meters, "used_bytes", quota::usedBytes);
    meters.gauge("quota_bytes", quota::bytes);
    metrics.statusGauge(
        meters, "quota_reached", status -> quota.isReached(status) || hasNoSpace(storage) ? 1 : 0);
    metrics.statusGauge(meters, "fsync_seconds", status -> status.fsync().toNanos() / 1e9);
    metrics.statusGauge(meters, "commit_seconds", status -> status.commit().toNanos() / 1e9);
    metrics.healthGauge(meters, "readable", StorageHealth::readable);
    metrics.healthGauge(meters, "writable", StorageHealth::writable);
    metrics.healthGauge(meters, "has_leader", StorageHealth::leader);
    meters.gauge("is_leader", () -> isLeader(storage) ? 1 : 0);
    meters.gauge("lag_seconds", () -> storage.health().lag().toNanos() / 1e9);
    meters.gauge(
        "file_problems", () -> metrics.fileProblems(/* repaired= */ false), "state", "unrepaired");
    meters.gauge(
        "file_problems", () -> metrics.fileProblems(/* repaired= */ true), "state", "repaired");
  }

  private long fileProblems(boolean repaired) {
    return storage.maintenance().fileProblems().stream()
        .filter(problem -> problem.repaired() == repaired)
        .count();
  }

  private static boolean hasNoSpace(StorageBackend storage) {
    return storage.problems().stream()
        .anyMatch(problem -> problem.id().equals(StorageProblem.NO_SPACE));
  }

  /// Whether this server leads the store; always true for a store of one server.
  static boolean isLeader(StorageBackend storage) {
    return storage.leadership().map(Leadership::isLeader).orElse(true);
  }

  private void statusGauge(Meters meters, String name, ToDoubleFunction<StorageStatus> value) {
    meters.gauge(name, () -> status().map(value::applyAsDouble).orElse(Double.NaN));
  }

  private void healthGauge(Meters meters, String name, Predicate<StorageHealth> answer) {
    meters.gauge(name, () -> answer.test(storage.health()) ? 1 : 0);
  }

  private synchronized Optional<StorageStatus> status() {
    long now = nanoTime.getAsLong();
    if (now - readAt >= MAX_STATUS_AGE_NANOS) {
      readAt = now;
      try {
        status = Optional.of(storage.maintenance().status());
      } catch (StorageException closed) {
        status = Optional.empty();
      }
    }
    return status;
  }
}
