package io.binnacle.cluster.backup;

import io.binnacle.encryption.DerivedSecrets;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where a server gets the key for its backups.
public sealed interface BackupKeySource {
  Path file();

  BackupKey read() throws BackupException;

  /// False if the server could not create the key.
  default boolean exists() {
    return this instanceof Configured || Files.exists(file());
  }

  /// The key of `--backup-key-file`, which is read once because it may be a pipe.
  record Configured(Path file, BackupKey key) implements BackupKeySource {
    @Override
    public BackupKey read() {
      return key;
    }
  }

  /// The key that all servers of a cluster share, so that an administrator keeps only one.
  ///
  /// @param directory `DATA/pki`
  record Generated(Path directory) implements BackupKeySource {
    /// Its name in `DATA/pki`.
    public static final String NAME = "backup.key";

    private static final Logger LOG = LoggerFactory.getLogger(BackupKeySource.class);

    @Override
    public Path file() {
      return directory.resolve(NAME);
    }

    @Override
    public BackupKey read() throws BackupException {
      return BackupKey.read(file());
    }

    /// @throws SpiException naming the file that cannot be read or written
    public void createIfMissing() throws SpiException {
      if (Files.exists(file())) {
        return;
      }
      try {
        byte[] key = DerivedSecrets.ofCaKey(directory, "binnacle backup key");
        DurableFile.write(file(), ReadAccess.OWNER, BackupKey.ofSecret(key).toText());
      } catch (IOException e) {
        throw SpiException.misconfigured(file() + ": cannot be created: " + FileErrors.reason(e));
      }
      LOG.atInfo()
          .addKeyValue("file", file())
          .log("created the backup key; keep a copy outside the cluster, because restores need it");
    }
  }
}
