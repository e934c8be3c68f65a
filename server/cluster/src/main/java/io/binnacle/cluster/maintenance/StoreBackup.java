package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Writes backups of the running store. Thread-safe.
public final class StoreBackup {
  private final StorageBackend storage;
  private final ServerIdentity identity;
  private final Clock clock;
  private final RandomGenerator random;

  public StoreBackup(
      StorageBackend storage, ServerIdentity identity, Clock clock, RandomGenerator random) {
    this.storage = storage;
    this.identity = identity;
    this.clock = clock;
    this.random = random;
  }

  /// Writes an unencrypted backup for a client, which never gets keys.
  void write(OutputStream out) throws StorageException, IOException {
    write(out, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /// Writes a whole backup.
  ///
  /// @param cluster see [BackupHeader#cluster]
  /// @return the revision of the backup
  long write(
      OutputStream out,
      Optional<BackupKey> key,
      Optional<RecoveryFiles> files,
      Optional<String> cluster)
      throws StorageException, IOException {
    BackupHeader header =
        new BackupHeader(
            clock.instant(),
            storage.store().revision(Consistency.LOCAL),
            identity.store(),
            identity.version(),
            cluster);
    BackupOutput backup = new BackupOutput(out, header, key, files, random);
    long revision = BackupWriter.write(backup, storage.maintenance()::snapshot);
    backup.finish(revision);
    return revision;
  }
}
