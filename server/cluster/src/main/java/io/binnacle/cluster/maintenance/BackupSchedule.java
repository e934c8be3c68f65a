package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.RecoveryFileSource;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// The settings for scheduled backups.
///
/// @param directory the directory for them; created when it is missing
/// @param interval the time between two backups
/// @param keep how many backups to keep
/// @param key the encryption key; empty for unencrypted backups
/// @param keysFrom the data directory whose keys and settings the backups include, which requires
///   `key`; empty to back up only the store
/// @param hook the program to run after each backup; empty for none
/// @param snapshots reads the snapshots in backups that do not name their cluster
public record BackupSchedule(
    Path directory,
    Duration interval,
    int keep,
    Optional<BackupKey> key,
    Optional<RecoveryFileSource> keysFrom,
    Optional<BackupHook> hook,
    SnapshotFormat snapshots) {
  /// Reads the entries of a snapshot, whose format the kernel does not know.
  @FunctionalInterface
  public interface SnapshotFormat {
    /// @throws StorageException if the snapshot is damaged or has another format
    void readEntries(InputStream snapshot, Consumer<Entry> consumer) throws StorageException;
  }
}
