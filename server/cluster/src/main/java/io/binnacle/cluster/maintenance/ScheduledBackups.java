package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.RecoveryFileCollector;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.maintenance.BackupDirectory.OwnBackup;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes backups on a schedule and removes this cluster's old ones. Only the leader does so.
///
/// The file names contain the times of the backups, so that the schedule survives restarts. One
/// thread runs it, so backups and hooks do not overlap. Any thread may read the results.
public final class ScheduledBackups {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration LEADER_CHECK_INTERVAL = Duration.ofSeconds(10);

  private final BackupSchedule schedule;
  private final StorageBackend storage;
  private final StoreBackup backup;
  private final BackupDirectory directory;
  private final Clock clock;
  private final Meters.Counter successes;
  private final Meters.Counter failures;
  private final BackupHookRuns hook;
  private final AtomicLong newestSeconds = new AtomicLong();
  private volatile Optional<String> lastFailure = Optional.empty();

  public ScheduledBackups(
      BackupSchedule schedule,
      StorageBackend storage,
      StoreBackup backup,
      BackupIdentity identity,
      Clock clock,
      Meters meters) {
    this.schedule = schedule;
    this.storage = storage;
    this.backup = backup;
    this.directory = new BackupDirectory(schedule, storage, identity);
    this.clock = clock;
    this.successes = meters.counter("runs", "result", "success");
    this.failures = meters.counter("runs", "result", "failure");
    meters.gauge("newest_timestamp_seconds", newestSeconds::get);
    this.hook = new BackupHookRuns(schedule, identity.pendingHookFile(), clock, meters);
  }

  /// Returns the time of the newest backup that this server has seen as the leader.
  public Optional<Instant> newestBackup() {
    return Optional.of(newestSeconds.get()).filter(time -> time > 0).map(Instant::ofEpochSecond);
  }

  /// Returns why the last backup failed; empty if it succeeded, or if this server does not lead.
  public Optional<String> lastBackupFailure() {
    return lastFailure;
  }

  /// Returns why the last run of the hook failed; empty if it succeeded. The server that wrote the
  /// backup retries the hook, even if it no longer leads.
  public Optional<String> lastHookFailure() {
    return hook.lastFailure();
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      Thread.sleep(runOnce());
    }
  }

  /// Makes a backup and runs the hook, as far as they are due.
  ///
  /// @return how long to wait before the next call
  Duration runOnce() throws InterruptedException {
    Duration wait = backUpIfNeeded();
    Instant hookStart = clock.instant();
    hook.runIfPending();
    wait = wait.minus(Duration.between(hookStart, clock.instant()).abs());
    return hook.lastFailure().isPresent() && wait.compareTo(BackupHookRuns.RETRY_INTERVAL) > 0
        ? BackupHookRuns.RETRY_INTERVAL
        : wait;
  }

  /// Makes a backup if the newest one is older than the interval.
  ///
  /// @return how long to wait before the next call
  Duration backUpIfNeeded() {
    if (!StoreMetrics.isLeader(storage)) {
      lastFailure = Optional.empty();
      return capAtInterval(LEADER_CHECK_INTERVAL);
    }
    try {
      DurableDirectory.make(schedule.directory(), ReadAccess.OWNER);
      Instant now = clock.instant();
      Optional<Instant> newest = newestBackupTime(now);
      newest.ifPresent(time -> newestSeconds.set(time.getEpochSecond()));
      if (newest.isPresent() && now.isBefore(newest.get().plus(schedule.interval()))) {
        lastFailure = Optional.empty();
        return Duration.between(now, newest.get().plus(schedule.interval()));
      }
      makeBackup(now);
      removeOld(now);
      lastFailure = Optional.empty();
      return schedule.interval();
    } catch (IOException | StorageException e) {
      failures.increment();
      lastFailure =
          Optional.of(
              e instanceof IOException io
                  ? schedule.directory() + ": " + FileErrors.reason(io, schedule.directory())
                  : String.valueOf(e.getMessage()));
      LOG.atError()
          .setCause(e)
          .addKeyValue("directory", schedule.directory())
          .log("scheduled backup failed");
      return capAtInterval(RETRY_INTERVAL);
    }
  }

  private Duration capAtInterval(Duration wait) {
    return wait.compareTo(schedule.interval()) < 0 ? wait : schedule.interval();
  }

  private void makeBackup(Instant now) throws IOException, StorageException {
    Path file = directory.newFile(now);
    Optional<String> cluster = Optional.of(directory.cluster());
    Optional<RecoveryFiles> files = recoveryFiles();
    long[] revision = new long[1];
    try {
      BackupFile.write(
          file,
          out -> {
            try {
              revision[0] = backup.write(out, schedule.key(), files, cluster);
            } catch (StorageException e) {
              throw new IOException(e.getMessage(), e);
            }
          });
    } catch (IOException e) {
      if (e.getCause() instanceof StorageException storageFailure) {
        throw storageFailure;
      }
      throw e;
    }
    successes.increment();
    newestSeconds.set(now.getEpochSecond());
    LOG.atInfo()
        .addKeyValue("file", file)
        .addKeyValue("revision", revision[0])
        .addKeyValue("bytes", Files.size(file))
        .addKeyValue("includesKeys", files.isPresent())
        .log("created a backup");
    hook.request(file);
  }

  private Optional<RecoveryFiles> recoveryFiles() throws IOException {
    if (schedule.keysFrom().isEmpty()) {
      return Optional.empty();
    }
    RecoveryFileCollector.Result result = RecoveryFileCollector.collect(schedule.keysFrom().get());
    for (String file : result.skipped()) {
      LOG.atWarn().addKeyValue("file", file).log("cannot include a file in the backup");
    }
    return Optional.of(result.files());
  }

  /// Returns the time of the newest backup. Ignores times in the future, which come from a clock
  /// that was ahead.
  private Optional<Instant> newestBackupTime(Instant now) throws IOException, StorageException {
    return directory.ownBackups().stream()
        .filter(OwnBackup::isFinished)
        .map(OwnBackup::time)
        .filter(time -> !time.isAfter(now))
        .max(Comparator.naturalOrder());
  }

  /// Removes old backups, and unfinished ones that a crash left.
  private void removeOld(Instant now) throws IOException, StorageException {
    List<Path> finished = new ArrayList<>();
    List<OwnBackup> backups = new ArrayList<>(directory.ownBackups());
    // Backups with a time in the future, from a clock that was ahead, count as the oldest.
    backups.sort(Comparator.comparing(own -> !own.time().isAfter(now)));
    for (OwnBackup own : backups) {
      if (own.isFinished()) {
        finished.add(own.file());
      } else {
        Files.delete(own.file());
      }
    }
    for (Path old : finished.subList(0, Math.max(0, finished.size() - schedule.keep()))) {
      Files.delete(old);
      LOG.atInfo().addKeyValue("file", old).log("removed an old backup");
    }
  }
}
