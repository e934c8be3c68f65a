package io.binnacle.undelete;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.maintenance.BackupDirectory;
import io.binnacle.cluster.maintenance.BackupSchedule;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Searches the scheduled backups that this server can read. Thread-safe.
public final class ScheduledCopies {
  private final Optional<BackupSchedule> schedule;
  private final ObjectReader objects;
  private final Supplier<Encryption> encryption;
  private final Function<RecoveryFiles, ValueEncryption> keysOfBackup;

  private record Backup(Path file, Instant created) {}

  /// @param encryption returns the cluster's current keys
  public ScheduledCopies(
      Optional<BackupSchedule> schedule,
      ObjectReader objects,
      Supplier<Encryption> encryption,
      Function<RecoveryFiles, ValueEncryption> keysOfBackup) {
    this.schedule = schedule;
    this.objects = objects;
    this.encryption = encryption;
    this.keysOfBackup = keysOfBackup;
  }

  Optional<Bytes> decrypt(Entry entry) {
    return BackupScan.decrypt(entry, new ValueEncryption(encryption.get()));
  }

  /// Searches only one backup, the newest before a time.
  ScanLine.End searchNewest(
      List<ObjectRef> targets,
      Instant olderThan,
      RequestMemory memory,
      Consumer<ObjectValue> found) {
    Optional<Backup> newest =
        backups().stream()
            .filter(backup -> backup.created().isBefore(olderThan))
            .max(Comparator.comparing(Backup::created));
    if (newest.isEmpty()) {
      return ScanLine.End.NOTHING;
    }
    Path file = newest.get().file();
    try {
      Optional<BackupKeySource> source = schedule.flatMap(BackupSchedule::key);
      Optional<BackupKey> key =
          source.isPresent() ? Optional.of(source.get().read()) : Optional.empty();
      BackupScan scan = new BackupScan(file, key, new BackupScan.Keys(keysOfBackup, this::decrypt));
      // Clusters can share a directory and a key, but not their administrators.
      Optional<String> cluster = scan.readCluster();
      return cluster.equals(Optional.of(cluster()))
          ? scan.run(targets, memory, found)
          : ScanLine.End.ofBackup(
              file.getFileName().toString(),
              newest.get().created(),
              cluster,
              List.of(),
              Optional.empty());
    } catch (SpiException e) {
      return ScanLine.End.ofBackup(
          file.getFileName().toString(),
          newest.get().created(),
          Optional.empty(),
          List.of(),
          Optional.of(String.valueOf(e.getMessage())));
    }
  }

  private String cluster() throws SpiException {
    return Metadata.uid(
        objects
            .get(GroupVersionResource.core("namespaces"), new ObjectKey("", "kube-system"))
            .orElseThrow());
  }

  private List<Backup> backups() {
    try {
      List<Path> files =
          schedule.isPresent()
              ? BackupDirectory.allIn(schedule.get().directory(), Instant.MAX)
              : List.of();
      return files.stream().flatMap(file -> withTime(file).stream()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns empty for a file that has just been deleted, or that is no backup.
  private static Optional<Backup> withTime(Path file) {
    try {
      return Optional.of(new Backup(file, BackupFile.readHeader(file).created()));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }
}
