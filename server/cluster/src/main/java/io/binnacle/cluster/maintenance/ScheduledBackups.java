package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecoveryFileCollector;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.maintenance.BackupDirectory.OwnBackup;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Consistency;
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
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes backups on a schedule and removes this cluster's old ones. In a directory that the
/// administrator has chosen, which servers may share, only the leader does so.
///
/// The file names contain the times of the backups, so that the schedule survives restarts. One
/// thread runs it, so backups and hooks do not overlap. Any thread may read the results.
public final class ScheduledBackups {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration LEADER_CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Duration BUDGET_INTERVAL = Duration.ofMinutes(1);

  private final BackupSchedule schedule;
  private final StorageBackend storage;
  private final StoreBackup backup;
  private final BackupDirectory directory;
  private final Supplier<OptionalLong> freeBytes;
  private final Clock clock;
  private final Meters.Counter successes;
  private final Meters.Counter failures;
  private final BackupHookRuns hook;
  private final AtomicLong newestSeconds = new AtomicLong();
  private volatile Optional<String> lastFailure = Optional.empty();
  private volatile List<String> skippedFiles = List.of();

  /// @param freeBytes measures the free space of the store's disk; empty if the backups are on
  ///   another one
  public ScheduledBackups(
      BackupSchedule schedule,
      StorageBackend storage,
      StoreBackup backup,
      BackupIdentity identity,
      Supplier<OptionalLong> freeBytes,
      Clock clock,
      Meters meters) {
    this.schedule = schedule;
    this.storage = storage;
    this.backup = backup;
    this.directory = new BackupDirectory(schedule, storage, identity);
    this.freeBytes = freeBytes;
    this.clock = clock;
    this.successes = meters.counter("runs", "result", "success");
    this.failures = meters.counter("runs", "result", "failure");
    meters.gauge("newest_timestamp_seconds", newestSeconds::get);
    this.hook = new BackupHookRuns(schedule, identity.pendingHookFile(), clock, meters);
  }

  /// Returns the time of the newest backup that this server has seen while it was its turn.
  public Optional<Instant> newestBackup() {
    return Optional.of(newestSeconds.get()).filter(time -> time > 0).map(Instant::ofEpochSecond);
  }

  /// Returns why the last backup failed; empty if it succeeded, or if it is not this server's turn.
  public Optional<String> lastBackupFailure() {
    return lastFailure;
  }

  /// Returns why the last run of the hook failed; empty if it succeeded. The server that wrote the
  /// backup retries the hook, even if it no longer leads.
  public Optional<String> lastHookFailure() {
    return hook.lastFailure();
  }

  /// Returns the files that the last backup could not include, each as `PATH: REASON`.
  public List<String> skippedFiles() {
    return skippedFiles;
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      Duration wait = runOnce();
      boolean mayGiveWay = schedule.isInDataDirectory() && wait.compareTo(BUDGET_INTERVAL) > 0;
      Thread.sleep(mayGiveWay ? BUDGET_INTERVAL : wait);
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
    if (!isThisServersTurn()) {
      lastFailure = Optional.empty();
      return capAtInterval(LEADER_CHECK_INTERVAL);
    }
    try {
      DurableDirectory.make(schedule.directory(), ReadAccess.OWNER);
      Instant now = clock.instant();
      Optional<Instant> newest = newestBackupTime(now);
      newest.ifPresent(time -> newestSeconds.set(time.getEpochSecond()));
      if (schedule.isInDataDirectory()) {
        giveWayToStore(now);
      }
      if (newest.isPresent() && now.isBefore(newest.get().plus(schedule.interval()))) {
        lastFailure = Optional.empty();
        return Duration.between(now, newest.get().plus(schedule.interval()));
      }
      makeRoom(now);
      makeBackup(now);
      List<Path> backups = finishedBackups(now);
      remove(backups.subList(0, Math.max(0, backups.size() - schedule.keep())), "--backup-keep");
      lastFailure = Optional.empty();
      return schedule.interval();
    } catch (IOException | SpiException e) {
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

  /// A server without a leader may be cut off, and would replace its backups by outdated ones.
  public boolean isThisServersTurn() {
    return schedule.isInDataDirectory()
        ? storage.health().leader()
        : StoreMetrics.isLeader(storage);
  }

  private Duration capAtInterval(Duration wait) {
    return wait.compareTo(schedule.interval()) < 0 ? wait : schedule.interval();
  }

  private void makeBackup(Instant now) throws IOException, SpiException {
    // A follower first catches up.
    var _ = storage.store().revision(Consistency.LINEARIZABLE);
    Optional<BackupKey> key =
        schedule.key().isPresent() ? Optional.of(schedule.key().get().read()) : Optional.empty();
    Path file = directory.newFile(now);
    Optional<String> cluster = Optional.of(directory.cluster());
    Optional<RecoveryFiles> files = recoveryFiles();
    long[] revision = new long[1];
    try {
      BackupFile.write(
          file,
          out -> {
            try {
              revision[0] = backup.write(out, key, files, cluster);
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
    skippedFiles = result.skipped();
    for (String file : skippedFiles) {
      LOG.atWarn().addKeyValue("file", file).log("cannot include a file in the backup");
    }
    return Optional.of(result.files());
  }

  /// Returns the time of the newest backup. Ignores times in the future, which come from a clock
  /// that was ahead.
  private Optional<Instant> newestBackupTime(Instant now) throws IOException {
    return directory.ownBackups().stream()
        .filter(OwnBackup::isFinished)
        .map(OwnBackup::time)
        .filter(time -> !time.isAfter(now))
        .max(Comparator.naturalOrder());
  }

  /// Removes the backups that exceed the [BackupBudget] since the store or other files have grown.
  private void giveWayToStore(Instant now) throws IOException {
    List<Path> backups = finishedBackups(now);
    OptionalLong free = freeBytes.get();
    if (free.isPresent() && !backups.isEmpty()) {
      OptionalInt surplus = BackupBudget.surplus(sizes(backups), 0, free.getAsLong());
      remove(backups.subList(0, surplus.orElse(backups.size() - 1)), "disk space");
    }
  }

  /// @throws IOException if a new backup would exceed the [BackupBudget]
  private void makeRoom(Instant now) throws IOException, StorageException {
    List<Path> finished = finishedBackups(now);
    OptionalLong free = freeBytes.get();
    if (free.isEmpty()) {
      return;
    }
    // In a directory that the administrator has chosen, only --backup-keep removes backups.
    List<Path> removable = schedule.isInDataDirectory() ? finished : List.of();
    long size = storage.maintenance().status().bytesInUse();
    int surplus =
        BackupBudget.surplus(sizes(removable), size, free.getAsLong())
            .orElseThrow(
                () ->
                    new IOException(
                        ("a backup of about %d MiB would leave too little of the free %d MiB for"
                                + " the store; free disk space, or set --backup-dir to another disk")
                            .formatted(Math.ceilDiv(size, 1 << 20), free.getAsLong() >> 20)));
    remove(removable.subList(0, surplus), "disk space");
  }

  /// Returns the backups, the oldest first, and removes unfinished ones that a crash left.
  private List<Path> finishedBackups(Instant now) throws IOException {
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
    return finished;
  }

  private static List<Long> sizes(List<Path> files) throws IOException {
    List<Long> sizes = new ArrayList<>();
    for (Path file : files) {
      sizes.add(Files.size(file));
    }
    return sizes;
  }

  private static void remove(List<Path> backups, String limit) throws IOException {
    for (Path old : backups) {
      Files.delete(old);
      LOG.atInfo()
          .addKeyValue("file", old)
          .addKeyValue("limit", limit)
          .log("removed an old backup");
    }
  }
}
