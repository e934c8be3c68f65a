package io.binnacle.settings.server;

import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.maintenance.BackupHook;
import io.binnacle.cluster.maintenance.BackupSchedule;
import io.binnacle.cluster.maintenance.MaintenanceOptions;
import io.binnacle.cluster.maintenance.QuotaSetting;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Reads from the configuration the options for scheduled backups and the storage quota.
final class MaintenanceSettings {
  private MaintenanceSettings() {}

  /// @param isMember false for a single server, which has no peers
  /// @throws SpiException naming the setting with an invalid key file or hook
  static MaintenanceOptions of(Configuration configuration, Path data, boolean isMember)
      throws SpiException {
    Optional<BackupHook> hook = hook(configuration);
    Optional<Path> directory = configuration.path(Setting.BACKUP_DIR);
    boolean isScheduled =
        configuration.find(Setting.SCHEDULED_BACKUPS).orElse(isMember || directory.isPresent());
    if (!isScheduled && !isMember) {
      return new MaintenanceOptions(quota(configuration), Optional.empty(), Optional.empty());
    }
    Optional<BackupKeySource> configured = configuredKey(configuration);
    Optional<BackupKeySource> key =
        configured.or(() -> Optional.of(new BackupKeySource.Generated(data.resolve("pki"))));
    if (!isScheduled) {
      return new MaintenanceOptions(quota(configuration), Optional.empty(), key);
    }
    boolean includesKeys = configuration.find(Setting.BACKUP_INCLUDE_KEYS).orElse(true);
    if (includesKeys && directory.isPresent() && configured.isEmpty()) {
      // With the generated key, the backups would outlive the only copy of their key.
      throw configuration.error(
          Setting.BACKUP_DIR,
          "requires --backup-key-file, because only encrypted backups include the keys that"
              + " rebuild the cluster; create a key with \"openssl rand -base64 32\", and keep a copy"
              + " outside the cluster. To back up only the store, set --backup-include-keys=false");
    }
    BackupSchedule schedule =
        new BackupSchedule(
            directory.orElse(BackupSchedule.defaultDirectory(data)),
            directory.isEmpty(),
            configuration.get(Setting.BACKUP_INTERVAL),
            configuration.number(Setting.BACKUP_KEEP),
            includesKeys ? key : configured,
            includesKeys
                ? Optional.of(SettingsRecorder.recoveryFiles(configuration, data))
                : Optional.empty(),
            hook);
    return new MaintenanceOptions(
        quota(configuration), Optional.of(schedule), isMember ? key : schedule.key());
  }

  private static Optional<BackupHook> hook(Configuration configuration)
      throws ConfigurationException {
    Optional<Path> program = configuration.find(Setting.BACKUP_HOOK);
    if (program.isEmpty()) {
      return Optional.empty();
    }
    if (!Files.isRegularFile(program.get()) || !Files.isExecutable(program.get())) {
      throw configuration.error(
          Setting.BACKUP_HOOK,
          program.get()
              + " is not an executable file; specify the path of a program or script, without"
              + " arguments");
    }
    return Optional.of(
        new BackupHook(program.get(), configuration.get(Setting.BACKUP_HOOK_TIMEOUT)));
  }

  private static QuotaSetting quota(Configuration configuration) throws ConfigurationException {
    if (configuration.isTrue(Setting.STORE_ONLY)) {
      return EtcdSettings.quota(configuration);
    }
    return configuration.text(Setting.STORAGE_QUOTA).isEmpty()
        ? new QuotaSetting.Default(1 - EtcdSettings.capacityShare(configuration))
        : new QuotaSetting.Fixed(configuration.get(Setting.STORAGE_QUOTA));
  }

  private static Optional<BackupKeySource> configuredKey(Configuration configuration)
      throws BackupException {
    Optional<Path> file = configuration.path(Setting.BACKUP_KEY_FILE);
    if (file.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new BackupKeySource.Configured(file.get(), BackupKey.read(file.get())));
    } catch (BackupException e) {
      throw e.withPrefix(configuration.sourceOf(Setting.BACKUP_KEY_FILE));
    }
  }
}
