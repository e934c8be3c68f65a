package io.binnacle.cli.command.data;

import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A backup file that has been read and verified completely.
///
/// @param revision the revision of the store in the backup
/// @param recoveryFiles the keys and settings; empty if the backup has none
public record VerifiedBackup(
    Path file,
    Optional<BackupKey> key,
    BackupHeader header,
    long revision,
    Optional<RecoveryFiles> recoveryFiles) {

  /// Reads and verifies the whole file.
  ///
  /// @throws BackupException naming the file and the error
  public static VerifiedBackup read(Path file, Optional<BackupKey> key) throws BackupException {
    try (BackupInput in = BackupFile.open(file, key)) {
      in.verifyRest();
      return new VerifiedBackup(file, key, in.header(), in.revision(), in.recoveryFiles());
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    }
  }

  /// Returns the end of a summary line, which says how a backup is protected and what it has.
  static String describeContent(Optional<BackupKey> key, Optional<RecoveryFiles> files) {
    return (key.isPresent() ? ", encrypted" : "") + (files.isPresent() ? ", includes the PKI" : "");
  }

  /// Restores the backup into the empty store of a data directory.
  public void restore(
      Path dataDirectory, ExtensionChoice store, PluginRegistry plugins, long revisionBump)
      throws SpiException {
    try (BackupInput in = BackupFile.open(file, key);
        OfflineStore emptyStore = OfflineStore.of(dataDirectory, store, plugins)) {
      emptyStore.restore(in, revisionBump);
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    } catch (BackupException e) {
      throw e;
    } catch (SpiException e) {
      throw new StartException(
          e.kind(),
          file + ": the store " + store.name() + " rejected the backup: " + e.getMessage(),
          e);
    }
  }
}
