package io.binnacle.kernel.maintenance;

import io.binnacle.kernel.backup.BackupFile;
import io.binnacle.kernel.file.DurableDirectory;
import io.binnacle.kernel.file.ReadAccess;
import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes backups on a schedule and removes old ones. In a cluster, only the leader does so.
///
/// The file names contain the times of the backups, so that the schedule survives restarts.
/// Confined to one thread: backups do not overlap.
public final class ScheduledBackups {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration LEADER_CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern NAME =
      Pattern.compile("binnacle-(\\d{8}T\\d{6}\\.\\d{3}Z)\\.backup");

  private final BackupSchedule schedule;
  private final StorageBackend storage;
  private final StoreBackup backup;
  private final Clock clock;
  private final Meters.Counter successes;
  private final Meters.Counter failures;
  private final AtomicLong newestSeconds = new AtomicLong();

  public ScheduledBackups(
      BackupSchedule schedule,
      StorageBackend storage,
      StoreBackup backup,
      Clock clock,
      Meters meters) {
    this.schedule = schedule;
    this.storage = storage;
    this.backup = backup;
    this.clock = clock;
    this.successes = meters.counter("runs", "result", "success");
    this.failures = meters.counter("runs", "result", "failure");
    meters.gauge("newest_timestamp_seconds", newestSeconds::get);
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      Thread.sleep(backUpIfNeeded());
    }
  }

  /// Makes a backup if the newest one is older than the interval.
  ///
  /// @return how long to wait before the next call
  Duration backUpIfNeeded() {
    if (!StoreMetrics.isLeader(storage)) {
      return capAtInterval(LEADER_CHECK_INTERVAL);
    }
    try {
      DurableDirectory.make(schedule.directory(), ReadAccess.OWNER);
      Instant now = clock.instant();
      Optional<Instant> newest = newestBackupTime(now);
      newest.ifPresent(time -> newestSeconds.set(time.getEpochSecond()));
      if (newest.isPresent() && now.isBefore(newest.get().plus(schedule.interval()))) {
        return Duration.between(now, newest.get().plus(schedule.interval()));
      }
      makeBackup(now);
      removeOld(now);
      return schedule.interval();
    } catch (IOException | StorageException e) {
      failures.increment();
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
    Path file = schedule.directory().resolve("binnacle-" + TIME.format(now) + ".backup");
    long[] revision = new long[1];
    try {
      BackupFile.write(
          file,
          out -> {
            try {
              revision[0] = backup.write(out, schedule.key());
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
        .log("made a backup");
  }

  /// Returns the time of the newest backup. Ignores times in the future, which come from a clock
  /// that was ahead.
  private Optional<Instant> newestBackupTime(Instant now) throws IOException {
    return backupFiles(NAME).stream()
        .map(ScheduledBackups::backupTime)
        .filter(time -> !time.isAfter(now))
        .max(Comparator.naturalOrder());
  }

  /// Removes old backups, and unfinished ones that a crash left.
  private void removeOld(Instant now) throws IOException {
    List<Path> backups = new ArrayList<>(backupFiles(NAME));
    // Backups with a time in the future, from a clock that was ahead, count as the oldest.
    backups.sort(Comparator.comparing(file -> !backupTime(file).isAfter(now)));
    for (Path old : backups.subList(0, Math.max(0, backups.size() - schedule.keep()))) {
      Files.delete(old);
      LOG.atInfo().addKeyValue("file", old).log("removed an old backup");
    }
    for (Path unfinished :
        backupFiles(Pattern.compile(NAME + Pattern.quote(BackupFile.UNFINISHED_SUFFIX)))) {
      Files.delete(unfinished);
    }
  }

  /// The files of scheduled backups, the oldest first.
  private List<Path> backupFiles(Pattern name) throws IOException {
    try (Stream<Path> files = Files.list(schedule.directory())) {
      return files
          .filter(file -> name.matcher(file.getFileName().toString()).matches())
          .sorted()
          .toList();
    }
  }

  private static Instant backupTime(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    if (!name.matches()) {
      throw new IllegalArgumentException(file + " is not a scheduled backup");
    }
    return TIME.parse(name.group(1), Instant::from);
  }
}
