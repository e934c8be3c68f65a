package io.binnacle.cli.datadirectory;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.join.ClusterJoin;
import io.binnacle.cluster.keys.AcceptedNewKeys;
import io.binnacle.cluster.keys.KeyInventory;
import io.binnacle.cluster.maintenance.BackupIdentity;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Fills a data directory that has no store, for `restore` and `import`, so that a crash at any
/// point leaves either no store or the complete one. The caller holds the directory's lock.
///
/// Everything is built in `restore.new`, which is laid out like a data directory. One rename
/// decides: that of `restore.new` to `restore.ready`. Before it, no server starts in the directory,
/// because it would create an empty cluster where the administrator expects the restored one. After
/// it, the next process that locks the directory moves the files into place.
public final class StagedRestore {
  private final Path data;
  private final Path staging;
  private final Path ready;

  public StagedRestore(Path data) {
    this.data = data;
    this.staging = data.resolve("restore.new");
    this.ready = data.resolve("restore.ready");
  }

  /// Writes the new state.
  @FunctionalInterface
  public interface Contents {
    /// @param staging an empty data directory
    void writeTo(Path staging) throws IOException, SpiException;
  }

  /// Builds a store and moves it into the data directory.
  public void run(String store, Contents contents) throws IOException, SpiException {
    boolean wasInterrupted = isInterrupted();
    try {
      build(store, contents);
      DurableDirectory.move(staging, ready);
    } catch (IOException | SpiException | RuntimeException | OutOfMemoryError e) {
      abandon(wasInterrupted, e);
      throw e;
    }
    try {
      finish();
    } catch (IOException e) {
      throw CommandErrors.failure(
          data
              + ": the new store is complete, but cannot be moved out of "
              + ready
              + ": "
              + FileErrors.reason(e, data)
              + "; fix that, and the next start moves it",
          e);
    }
  }

  private void build(String store, Contents contents) throws IOException, SpiException {
    DurableDirectory.make(staging, ReadAccess.OWNER);
    emptyStaging();
    DurableDirectory.make(OfflineStore.directory(staging), ReadAccess.OWNER);
    DurableFile.write(
        staging.resolve(DataDirectory.STORE_NAME), ReadAccess.EVERYBODY, store + "\n");
    contents.writeTo(staging);
    DataDirectory.ignoreInGit(data);
    // These files describe a store that the directory had before.
    OfflineStore.deleteMarkers(data);
    new BackupIdentity(data).forgetIds();
    new KeyInventory(data).reset();
    new AcceptedNewKeys(data).clear();
    for (String name : ClusterJoin.FILES) {
      DurableFile.delete(data.resolve(name));
    }
  }

  /// Frees the space, and leaves the directory as interrupted only if it was before.
  private void abandon(boolean wasInterrupted, Throwable failure) {
    try {
      emptyStaging();
      if (!wasInterrupted) {
        Files.deleteIfExists(staging);
      }
      Path store = OfflineStore.directory(data);
      if (!Files.isSymbolicLink(store) && DurableDirectory.list(store).isEmpty()) {
        Files.deleteIfExists(store);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private void emptyStaging() throws IOException {
    for (Path file : DurableDirectory.list(staging)) {
      DurableDirectory.deleteTree(file);
    }
  }

  /// Whether a restore or import has begun and has no complete store yet. No lock is needed.
  public boolean isInterrupted() throws StartException {
    return !isDecided() && Files.exists(staging) && !OfflineStore.exists(data);
  }

  /// @throws StartException if [#isInterrupted]
  public void requireNotInterrupted() throws StartException {
    if (isInterrupted()) {
      throw new StartException(
          ErrorKind.CORRUPT,
          data
              + ": a restore or import has not finished, so there is no usable store; run that"
              + " command again, or delete "
              + staging
              + " to start without data");
    }
  }

  /// Whether the new store is complete, but not in its place yet. No lock is needed.
  boolean isDecided() {
    return Files.exists(ready);
  }

  /// Returns the file with the name of the new store, until it is moved. No lock is needed.
  Optional<Path> pendingName() {
    return Optional.of(ready.resolve(DataDirectory.STORE_NAME)).filter(Files::exists);
  }

  /// Moves the files of a decided restore into place.
  void finish() throws IOException {
    move(ready, data);
  }

  /// Moves a directory file by file, because `DATA/store` may be a link or a mount point.
  private static void move(Path from, Path to) throws IOException {
    if (Files.isDirectory(from)) {
      DurableDirectory.make(to, ReadAccess.OWNER);
      for (Path file : DurableDirectory.list(from)) {
        move(file, to.resolve(file.getFileName()));
      }
      DurableFile.delete(from);
      return;
    }
    try {
      DurableDirectory.move(from, to);
    } catch (AtomicMoveNotSupportedException otherFileSystem) {
      DurableFile.write(
          to,
          to.resolveSibling(to.getFileName() + ".new"),
          ReadAccess.OWNER,
          out -> Files.copy(from, out));
      DurableFile.delete(from);
    }
  }
}
