package io.binnacle.server.doctor;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.FileChecks;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.cluster.maintenance.BackupSchedule;
import io.binnacle.cluster.maintenance.ScheduledBackups;
import io.binnacle.cluster.maintenance.StorageHealthChecks;
import io.binnacle.cluster.maintenance.StorageQuota;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Checks the heap, the storage quota, the files and the scheduled backups of a running server.
/// Thread-safe.
public final class ResourceChecks {
  private static final int QUOTA_WARNING_PERCENT = 80;

  private final StorageBackend storage;
  private final ServerOptions options;
  private final StorageQuota quota;
  private final Supplier<Optional<ScheduledBackups>> backups;
  private final HeapCheck heap;

  /// @param backups empty without a schedule, and until it has started
  public ResourceChecks(
      StorageBackend storage,
      ServerOptions options,
      StorageQuota quota,
      Supplier<Optional<ScheduledBackups>> backups,
      HeapCheck heap) {
    this.storage = storage;
    this.options = options;
    this.quota = quota;
    this.backups = backups;
    this.heap = heap;
  }

  ServerOptions options() {
    return options;
  }

  StorageBackend storage() {
    return storage;
  }

  List<Finding> findings(Instant now) {
    List<Finding> findings = new ArrayList<>();
    heap.finding(now).ifPresent(findings::add);
    lag().ifPresent(findings::add);
    storage.maintenance().fileProblems().forEach(problem -> findings.add(storeFile(problem)));
    status()
        .flatMap(known -> quota(quota.usedBytes(known), quota.bytes(), options.isStoreOnly()))
        .ifPresent(findings::add);
    if (!options.ephemeral()) {
      List<Path> certificates = new ArrayList<>(options.certificates().certificateFiles());
      certificates.addAll(options.kubelets().certificateFiles());
      findings.addAll(FileChecks.of(options.dataDirectory(), certificates, now));
      findings.addAll(backupFindings(now));
    }
    return findings;
  }

  private Optional<StorageStatus> status() {
    try {
      return Optional.of(storage.maintenance().status());
    } catch (StorageException reportedByTheStoreCheck) {
      return Optional.empty();
    }
  }

  private Optional<Finding> lag() {
    Duration lag = storage.health().lag();
    return lag.compareTo(StorageHealthChecks.LARGEST_LAG) <= 0
        ? Optional.empty()
        : Optional.of(
            Check.LAG
                .warning(
                    "the server is %d s behind the leader, so it is not ready"
                        .formatted(lag.toSeconds()),
                    "check that server's disk latency, CPU and network")
                .about("time"));
  }

  static Finding storeFile(FileProblem problem) {
    return Check.STORE_FILES
        .finding(
            problem.repaired() ? Severity.WARNING : Severity.CRITICAL,
            problem.file() + (problem.repaired() ? " (repaired): " : ": ") + problem.description(),
            FileChecks.DAMAGE_REMEDY)
        .about(problem.file());
  }

  static Optional<Finding> quota(long usedBytes, long quotaBytes, boolean isStoreOnly) {
    long percent = quotaBytes == 0 ? 0 : usedBytes * 100 / quotaBytes;
    if (percent < QUOTA_WARNING_PERCENT) {
      return Optional.empty();
    }
    String remedy =
        isStoreOnly
            ? "delete keys, or raise --etcd-quota if the heap and the disk have room"
            : "delete objects, or raise --storage-quota if the heap and the disk have room";
    return Optional.of(
        usedBytes >= quotaBytes
            ? Check.QUOTA.critical("the store has reached its quota and rejects new data", remedy)
            : Check.QUOTA.warning("the store has used " + percent + "% of its quota", remedy));
  }

  private List<Finding> backupFindings(Instant now) {
    Optional<BackupSchedule> schedule = options.maintenance().backups();
    if (schedule.isEmpty()) {
      return List.of(
          Check.BACKUP.info("scheduled backups are disabled", "set --scheduled-backups"));
    }
    List<Finding> findings = new ArrayList<>();
    Optional<ScheduledBackups> running = backups.get();
    if (running.isPresent() && schedule.get().isInDataDirectory()) {
      findings.add(
          Check.BACKUP
              .info(
                  "scheduled backups are only in the data directory, and are lost with it",
                  "set --backup-dir and --backup-key-file, or copy the backups and their key"
                      + " elsewhere")
              .about("location"));
    }
    schedule
        .filter(BackupSchedule::isInDataDirectory)
        .flatMap(own -> own.key().flatMap(key -> BackupKeyCheck.finding(own.directory(), key, now)))
        .ifPresent(findings::add);
    for (String item : running.map(ScheduledBackups::missing).orElse(List.of())) {
      findings.add(
          Check.BACKUP
              .warning(
                  "the last scheduled backup lacks " + item,
                  "fix the file, or restore the key; the next backup then includes it")
              .about(item));
    }
    running
        .flatMap(ScheduledBackups::lastBackupFailure)
        .map(
            cause ->
                Check.BACKUP
                    .warning(
                        "the last scheduled backup failed: " + cause,
                        "fix the cause; the server retries every minute")
                    .about("failure"))
        .ifPresent(findings::add);
    running
        .flatMap(ScheduledBackups::lastHookFailure)
        .map(
            cause ->
                Check.BACKUP_HOOK.warning(
                    "the backup hook failed: " + cause,
                    "fix the program in --backup-hook; the server retries it"))
        .ifPresent(findings::add);
    running
        .filter(ScheduledBackups::isThisServersTurn)
        .flatMap(ScheduledBackups::newestBackup)
        .flatMap(newest -> FileChecks.backupAge(newest, schedule.get().interval(), now))
        .ifPresent(findings::add);
    return findings;
  }
}
