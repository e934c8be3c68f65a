package io.binnacle.server.storage;

import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.cluster.keys.EncryptedResources;
import io.binnacle.cluster.maintenance.BackupBudget;
import io.binnacle.cluster.maintenance.BackupIdentity;
import io.binnacle.cluster.maintenance.BackupSchedule;
import io.binnacle.cluster.maintenance.EncryptionKeyConsistencyCheck;
import io.binnacle.cluster.maintenance.HistoryPurge;
import io.binnacle.cluster.maintenance.LeaderChangeCounter;
import io.binnacle.cluster.maintenance.QuotaStore;
import io.binnacle.cluster.maintenance.ReencryptionHandler;
import io.binnacle.cluster.maintenance.ScheduledBackups;
import io.binnacle.cluster.maintenance.ScrubHandler;
import io.binnacle.cluster.maintenance.ServerIdentity;
import io.binnacle.cluster.maintenance.ServerResources;
import io.binnacle.cluster.maintenance.StorageQuota;
import io.binnacle.cluster.maintenance.StoreBackup;
import io.binnacle.cluster.maintenance.StoreMaintenanceHandler;
import io.binnacle.cluster.maintenance.StoreMetrics;
import io.binnacle.controllermanager.fence.FencedStore;
import io.binnacle.encryption.EncryptedStore;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.Reencryption;
import io.binnacle.files.FreeDiskSpace;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.registry.StaleStoredValues;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.server.doctor.HeapCheck;
import io.binnacle.server.doctor.ResourceChecks;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Runs the maintenance of the store: its quota, scheduled backups and metrics. Confined to the
/// thread that starts and stops the server.
public final class StoreMaintenance {
  private static final Duration KEY_REPORT_TIMEOUT = Duration.ofSeconds(10);

  private final StorageBackend storage;
  private final StorageQuota quota;
  private final ServerOptions server;
  private final ServerRuntime runtime;
  private final HistoryPurge historyPurge;
  private final Supplier<Encryption> encryption;
  private final EncryptionKeyConsistencyCheck writeKeys;
  private final StoreBackup backup;
  private final ServerIdentity identity;
  private final Optional<LeaderChangeCounter> leaderChanges;
  private volatile Optional<ScheduledBackups> scheduledBackups = Optional.empty();

  StoreMaintenance(ServerOptions server, ServerRuntime runtime, StorageComponents store) {
    this.server = server;
    this.runtime = runtime;
    this.storage = store.observed();
    this.quota =
        new StorageQuota(
            storage,
            server.maintenance().quota(),
            store.etcd().map(EtcdEndpointLifecycle::quota),
            () -> ServerResources.measure(OfflineStore.directory(server.dataDirectory())));
    this.identity = store.leadership().identity();
    this.historyPurge = new HistoryPurge(storage, identity.name(), server.dataDirectory());
    this.encryption = store.encryption();
    this.writeKeys =
        new EncryptionKeyConsistencyCheck(storage, identity.name(), encryption, KEY_REPORT_TIMEOUT);
    this.backup = new StoreBackup(storage, identity, runtime.clock(), runtime.random());
    Metrics metrics = runtime.metrics();
    StoreMetrics.register(
        storage, quota, metrics.meters("storage"), metrics.kubernetesMeters(), System::nanoTime);
    this.leaderChanges =
        storage
            .leadership()
            .map(
                _ ->
                    new LeaderChangeCounter(
                        () -> storage.leadership().flatMap(Leadership::leader)));
    metrics.registerLeaderMetrics(
        () -> storage.health().leader(),
        () -> leaderChanges.map(LeaderChangeCounter::count).orElse(0L));
  }

  /// Returns the store for API objects, which encrypts them, and rejects writes beyond the storage
  /// quota and those of a deposed leader's controllers.
  StorageBackend storageForObjects() {
    StorageBackend encrypted =
        new WrappedBackend(storage, new EncryptedStore(storage.store(), encryption));
    return new WrappedBackend(
        encrypted, new FencedStore(new QuotaStore(encrypted, quota, System::nanoTime)));
  }

  /// Returns the objects that a write without changes encrypts again, as storage version migrations
  /// and `kubectl replace` need after a key rotation.
  StaleStoredValues outdatedValues() {
    return new Reencryption(storage.store(), encryption)::isOutdated;
  }

  /// Returns the handler of the paths for operators, such as backups.
  PathHandler requestHandler() {
    return new StoreMaintenanceHandler(
            storage, quota, backup, identity, () -> encryption.get().writeKeys())
        .routes();
  }

  /// Returns the handler that checks the store's files. Closing the store ends a running check.
  PathHandler scrubHandler() {
    Executor newThread = scrub -> Thread.ofVirtual().name("scrub-request").start(scrub);
    return new ScrubHandler(storage.maintenance(), newThread, new SecureRandom()).routes();
  }

  /// Returns the handler that encrypts stored objects again.
  PathHandler reencryptionHandler() {
    return new ReencryptionHandler(
            new Reencryption(storage.store(), encryption),
            writeKeys,
            historyPurge,
            new EncryptedResources(storage.store(), encryption))
        .routes();
  }

  /// Returns the checks of the quota, the backups and the other resources of the server.
  ResourceChecks resourceChecks() {
    HeapCheck heap = new HeapCheck(runtime.process().isShortOfMemory());
    return new ResourceChecks(storage, server, quota, () -> scheduledBackups, heap);
  }

  /// Starts the background tasks; closing the result ends them.
  ///
  /// @throws StorageException when the store does not support quotas
  public AutoCloseable start() throws StorageException {
    BackgroundTasks tasks = new BackgroundTasks();
    quota.applyAndCheck();
    tasks.start("storage-quota", () -> quota.run(runtime.time()));
    tasks.start("history-purge", () -> historyPurge.run(runtime.time()));
    if (storage.leadership().isPresent()) {
      tasks.start("write-keys", writeKeys::run);
    }
    leaderChanges.ifPresent(changes -> tasks.start("leader-changes", changes::run));
    scheduledBackups = server.maintenance().backups().filter(this::isPossible).map(this::backups);
    scheduledBackups.ifPresent(backups -> tasks.start("scheduled-backups", backups::run));
    return tasks;
  }

  private ScheduledBackups backups(BackupSchedule schedule) {
    BackupIdentity origin = new BackupIdentity(server.dataDirectory());
    return new ScheduledBackups(
        schedule,
        storage,
        backup,
        origin,
        backupBudget(server, schedule, runtime.clock()),
        new Reencryption(storage.store(), encryption)::missingKey,
        runtime.clock(),
        runtime.metrics().meters("backup"));
  }

  /// Backups that the administrator has asked for fail visibly instead.
  private boolean isPossible(BackupSchedule schedule) {
    return !schedule.isInDataDirectory() || storage.capabilities().contains(Capability.DURABLE);
  }

  public static BackupBudget backupBudget(
      ServerOptions server, BackupSchedule schedule, Clock clock) {
    return new BackupBudget(
        schedule, () -> freeBytesIfOnStoreDisk(server, schedule.directory()), clock);
  }

  private static OptionalLong freeBytesIfOnStoreDisk(ServerOptions server, Path backups) {
    Path store = OfflineStore.directory(server.dataDirectory());
    try {
      // Even if the store has a disk of its own, the data directory has the keys.
      boolean isShared =
          backups.startsWith(server.dataDirectory())
              || Files.getFileStore(backups).equals(Files.getFileStore(store));
      return isShared ? FreeDiskSpace.of(backups) : OptionalLong.empty();
    } catch (IOException unknown) {
      return FreeDiskSpace.of(backups);
    }
  }
}
