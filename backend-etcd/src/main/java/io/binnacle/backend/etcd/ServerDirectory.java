package io.binnacle.backend.etcd;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.HostName;
import io.binnacle.files.ReadAccess;
import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/// What a server keeps on its own disk: its ID, the ID of its store, and its quota. The files also
/// show that the data directory is in use, so that a restart needs no `--init` or `--join`.
final class ServerDirectory {
  private final Path directory;
  private final Path idFile;
  private final Path storeIdFile;
  private final Path quotaFile;

  ServerDirectory(Path directory) {
    this.directory = directory;
    this.idFile = directory.resolve("server-id");
    this.storeIdFile = directory.resolve("store-id");
    this.quotaFile = directory.resolve("quota");
  }

  /// Returns the ID of the store that this server has opened or restored; empty for a new server.
  Optional<String> storeId() throws SpiException {
    return read(storeIdFile);
  }

  /// Returns the saved identity, or a new one that is not saved yet.
  ///
  /// @param name empty for the host name
  ServerIdentity identity(Optional<String> name) throws SpiException {
    return new ServerIdentity(
        name.orElseGet(HostName::get), read(idFile).orElseGet(() -> UUID.randomUUID().toString()));
  }

  void save(ServerIdentity identity, StoreRecord store) throws StorageException {
    if (!Files.exists(storeIdFile)) {
      write(idFile, identity.id());
      write(storeIdFile, store.id());
    }
  }

  /// Returns the quota in bytes; 0 for none.
  long quota() throws SpiException {
    String text = read(quotaFile).orElse("0");
    if (!text.matches("\\d{1,18}")) {
      throw SpiException.misconfigured(quotaFile + ": does not contain a number; delete the file");
    }
    return Long.parseLong(text);
  }

  void saveQuota(long bytes) throws StorageException {
    write(quotaFile, Long.toString(bytes));
  }

  private static Optional<String> read(Path file) throws SpiException {
    return Files.exists(file) ? Optional.of(TextFile.read(file).strip()) : Optional.empty();
  }

  private synchronized void write(Path file, String line) throws StorageException {
    try {
      DurableDirectory.make(directory, ReadAccess.OWNER);
      DurableFile.writePrivate(file, line + "\n");
    } catch (IOException e) {
      throw new StorageException(
          Code.NO_SPACE, file + ": cannot be written: " + FileErrors.reason(e, file), e);
    }
  }
}
