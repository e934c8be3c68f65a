package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.backup.RecoveryFileSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// The settings for scheduled backups.
///
/// @param directory the directory for them; created when it is missing
/// @param isInDataDirectory whether the directory is the default one. Then every server writes
///   backups, so that no server's disk has the only ones, and they give way to the store
/// @param interval the time between two backups
/// @param keep how many backups to keep
/// @param key the encryption key; empty for unencrypted backups
/// @param keysFrom the data directory whose keys and settings the backups include, which requires
///   `key`; empty to back up only the store
/// @param hook the program to run after each backup; empty for none
public record BackupSchedule(
    Path directory,
    boolean isInDataDirectory,
    Duration interval,
    int keep,
    Optional<BackupKeySource> key,
    Optional<RecoveryFileSource> keysFrom,
    Optional<BackupHook> hook) {
  public static Path defaultDirectory(Path data) {
    return data.resolve("backups");
  }
}
