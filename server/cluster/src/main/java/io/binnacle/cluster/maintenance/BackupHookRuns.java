package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [BackupHook] for the newest backup of this server until it succeeds. A file in the data
/// directory names that backup meanwhile, so that a restart neither skips the hook nor hides its
/// failure. Confined to one thread, except for [#lastFailure].
final class BackupHookRuns {
  static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(BackupHookRuns.class);

  private final BackupSchedule schedule;
  private final Path pending;
  private final Clock clock;
  private final Meters.Counter failures;
  private volatile Optional<String> lastFailure = Optional.empty();
  private Instant lastAttempt = Instant.EPOCH;

  /// @param pending the file that names the backup for which the hook has not succeeded yet
  BackupHookRuns(BackupSchedule schedule, Path pending, Clock clock, Meters meters) {
    this.schedule = schedule;
    this.pending = pending;
    this.clock = clock;
    this.failures = meters.counter("hook_failures");
    meters.gauge("hook_failed", () -> lastFailure.isPresent() ? 1 : 0);
  }

  Optional<String> lastFailure() {
    return lastFailure;
  }

  /// Makes a new backup the one to run the hook for.
  void request(Path backup) throws IOException {
    if (schedule.hook().isPresent()) {
      DurableFile.writePrivate(pending, backup.getFileName() + "\n");
      lastAttempt = Instant.EPOCH;
    }
  }

  /// Runs the hook if a backup is waiting for it, unless it has just failed for that backup.
  void runIfPending() throws InterruptedException {
    if (schedule.hook().isEmpty()
        || Duration.between(lastAttempt, clock.instant()).abs().compareTo(RETRY_INTERVAL) < 0) {
      return;
    }
    BackupHook hook = schedule.hook().get();
    try {
      Optional<Path> backup = pendingBackup();
      Optional<BackupHook.Failure> failure =
          backup.isPresent() ? hook.run(backup.get(), clusterOf(backup.get())) : Optional.empty();
      if (failure.isPresent()) {
        report(hook, backup.orElseThrow(), failure.get());
        return;
      }
      DurableFile.delete(pending);
      lastFailure = Optional.empty();
      backup.ifPresent(file -> LOG.atInfo().addKeyValue("file", file).log("ran the backup hook"));
    } catch (IOException e) {
      report(hook, pending, new BackupHook.Failure("failed: " + FileErrors.reason(e), ""));
    }
  }

  /// The backup can be from before a restart, after which the cluster may have another ID.
  private static String clusterOf(Path backup) throws IOException {
    return BackupFile.readHeader(backup)
        .cluster()
        .orElseThrow(() -> new IOException(backup + " is not a scheduled backup"));
  }

  /// Returns nothing for a backup that the next leader or an administrator has deleted.
  private Optional<Path> pendingBackup() throws IOException {
    if (!Files.exists(pending)) {
      return Optional.empty();
    }
    return Optional.of(Files.readString(pending).strip())
        .filter(BackupDirectory::isBackupName)
        .map(schedule.directory()::resolve)
        .filter(Files::exists);
  }

  private void report(BackupHook hook, Path file, BackupHook.Failure failure) {
    lastAttempt = clock.instant();
    failures.increment();
    // Without the output, since users who are not administrators can read the status.
    lastFailure =
        Optional.of(hook.program() + " " + failure.reason() + " for " + file.getFileName());
    LOG.atError()
        .addKeyValue("hook", hook.program())
        .addKeyValue("file", file)
        .addKeyValue("reason", failure.reason())
        .addKeyValue("output", failure.output())
        .log("the backup hook failed; retrying in a minute");
  }
}
