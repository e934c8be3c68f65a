package io.binnacle.server.doctor;

import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.maintenance.BackupDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Notices that the backup key was replaced. An administrator may do that, so the server accepts
/// the new key, but a copy of the old one does not open the backups from then on.
final class BackupKeyCheck {
  private BackupKeyCheck() {}

  /// @param directory has the backups of only this server
  static Optional<Finding> finding(Path directory, BackupKeySource key, Instant now) {
    try {
      List<Path> backups = BackupDirectory.allIn(directory, now);
      if (backups.isEmpty() || !BackupFile.needsOtherKey(backups.getLast(), key.read())) {
        return Optional.empty();
      }
    } catch (IOException | BackupException saysNothingAboutTheKey) {
      return Optional.empty();
    }
    return Optional.of(
        Check.BACKUP
            .warning(
                "the newest scheduled backup has another key than " + key.file(),
                "restore that file if you did not replace it; otherwise keep both keys outside the"
                    + " cluster")
            .about("key"));
  }
}
