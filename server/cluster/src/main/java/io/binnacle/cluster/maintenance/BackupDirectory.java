package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.files.DurableDirectory;
import io.binnacle.spi.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of scheduled backups, which other clusters may use too. Confined to one thread.
public final class BackupDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern NAME =
      Pattern.compile(
          "binnacle-(\\d{8}T\\d{6}\\.\\d{3}Z)\\.backup("
              + Pattern.quote(BackupFile.UNFINISHED_SUFFIX)
              + ")?");

  private final Path directory;
  private final StorageBackend storage;
  private final BackupIdentity identity;
  private boolean loggedForeignFiles;

  /// A backup of this cluster.
  ///
  /// @param time the time in its name
  record OwnBackup(Path file, Instant time, boolean isFinished) {}

  BackupDirectory(BackupSchedule schedule, StorageBackend storage, BackupIdentity identity) {
    this.directory = schedule.directory();
    this.storage = storage;
    this.identity = identity;
  }

  static boolean isBackupName(String name) {
    return NAME.matcher(name).matches();
  }

  /// Returns the newest scheduled backup of any cluster in a directory, which need not exist.
  public static Optional<Path> newestIn(Path directory) throws IOException {
    List<Path> all = allIn(directory, Instant.MAX);
    return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
  }

  /// Returns the finished scheduled backups of any cluster, the oldest first. Those with a time in
  /// the future, from a clock that was ahead, count as the oldest.
  public static List<Path> allIn(Path directory, Instant now) throws IOException {
    List<Path> future = new ArrayList<>();
    List<Path> past = new ArrayList<>();
    for (Path file : DurableDirectory.list(directory)) {
      Matcher name = NAME.matcher(file.getFileName().toString());
      if (name.matches() && name.group(2) == null && Files.isRegularFile(file)) {
        parseTime(name.group(1)).ifPresent(time -> (time.isAfter(now) ? future : past).add(file));
      }
    }
    future.addAll(past);
    return future;
  }

  /// Returns the ID for the header of a new backup.
  String cluster() throws IOException {
    return identity.ids(storage).getLast();
  }

  /// Returns the path for a new backup. If another cluster has taken the name, the time in it is
  /// slightly earlier: a later one would count as being in the future.
  Path newFile(Instant now) {
    for (Instant time = now; ; time = time.minusMillis(1)) {
      String name = "binnacle-" + TIME.format(time) + ".backup";
      if (!Files.exists(directory.resolve(name))
          && !Files.exists(directory.resolve(name + BackupFile.UNFINISHED_SUFFIX))) {
        return directory.resolve(name);
      }
    }
  }

  /// Returns the files that are known to be scheduled backups of this cluster, the oldest first.
  List<OwnBackup> ownBackups() throws IOException {
    List<String> ids = identity.ids(storage);
    List<OwnBackup> own = new ArrayList<>();
    for (Path file : DurableDirectory.list(directory)) {
      Matcher name = NAME.matcher(file.getFileName().toString());
      if (!name.matches()) {
        continue;
      }
      Optional<Instant> time = parseTime(name.group(1));
      // Opening a named pipe would block until somebody writes to it.
      if (time.isPresent() && Files.isRegularFile(file) && isOwn(file, ids)) {
        own.add(new OwnBackup(file, time.get(), name.group(2) == null));
      } else if (!loggedForeignFiles) {
        loggedForeignFiles = true;
        LOG.atInfo()
            .addKeyValue("example", file)
            .log(
                "the backup directory has backups of another cluster or of unknown origin; they are"
                    + " not counted and never deleted");
      }
    }
    return own;
  }

  private static Optional<Instant> parseTime(String text) {
    try {
      return Optional.of(TIME.parse(text, Instant::from));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static boolean isOwn(Path file, List<String> ids) {
    try {
      return BackupFile.readHeader(file).cluster().filter(ids::contains).isPresent();
    } catch (IOException unreadable) {
      return false;
    }
  }
}
