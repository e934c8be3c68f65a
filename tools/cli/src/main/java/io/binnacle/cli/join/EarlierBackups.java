package io.binnacle.cli.join;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.maintenance.BackupDirectory;
import io.binnacle.cluster.maintenance.BackupSchedule;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the backups which show that a machine without data has had a cluster. Its disk is lost or
/// not mounted, and a new cluster would serve nothing at the address of the old one.
public final class EarlierBackups {
  private EarlierBackups() {}

  /// Returns why this machine must not create a cluster; empty if it may.
  public static Optional<String> objection(Configuration configuration, Path data)
      throws SpiException {
    List<Path> directories =
        new ArrayList<>(configuration.path(Setting.BACKUP_DIR).stream().toList());
    directories.add(BackupSchedule.defaultDirectory(data));
    for (Path directory : directories) {
      try {
        Optional<Path> newest = BackupDirectory.newestIn(directory);
        if (newest.isPresent()) {
          return Optional.of(
              ("this machine has had a cluster, of which %s is a backup; mount its disk, or run"
                      + " \"binnacle restore\". To create a new cluster, first move the backups out"
                      + " of %s")
                  .formatted(newest.get(), directory));
        }
      } catch (IOException e) {
        throw CommandErrors.fileFailure(directory + ": cannot be read", e);
      }
    }
    return Optional.empty();
  }
}
