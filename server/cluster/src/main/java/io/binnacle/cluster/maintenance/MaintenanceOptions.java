package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupKeySource;
import java.util.Optional;

/// The settings for maintenance of the store.
///
/// @param quota the storage quota, at which the store refuses writes that add data
/// @param backups the schedule of backups; empty for none
/// @param backupKey the key of backups, with or without a schedule; empty if there is none
public record MaintenanceOptions(
    QuotaSetting quota, Optional<BackupSchedule> backups, Optional<BackupKeySource> backupKey) {
  public static MaintenanceOptions none() {
    return new MaintenanceOptions(new QuotaSetting.Fixed(0), Optional.empty(), Optional.empty());
  }

  public boolean hasGeneratedBackupKey() {
    return backupKey.filter(BackupKeySource.Generated.class::isInstance).isPresent();
  }
}
