package io.binnacle.cluster.maintenance;

import java.util.Optional;

/// The settings for maintenance of the store.
///
/// @param quota the storage quota, at which the store refuses writes that add data
/// @param backups the schedule of backups; empty for none
public record MaintenanceOptions(QuotaSetting quota, Optional<BackupSchedule> backups) {
  public static MaintenanceOptions none() {
    return new MaintenanceOptions(new QuotaSetting.Fixed(0), Optional.empty());
  }
}
