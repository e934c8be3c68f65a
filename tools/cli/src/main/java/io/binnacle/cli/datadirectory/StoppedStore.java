package io.binnacle.cli.datadirectory;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.formation.ClusterStateFile;
import io.binnacle.cluster.maintenance.BackupIdentity;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The store of a data directory that no server uses, for the commands that copy it or replace it
/// by a new one. Holds the directory's lock. Confined to one thread.
public final class StoppedStore implements AutoCloseable {
  private final DataDirectory directory;
  private final Path data;
  private final ExtensionChoice store;
  private final PluginRegistry plugins;

  private StoppedStore(DataDirectory directory, ExtensionChoice store, PluginRegistry plugins) {
    this.directory = directory;
    this.data = directory.path();
    this.store = store;
    this.plugins = plugins;
  }

  /// Decides whether a store may be replaced, once its state is known.
  @FunctionalInterface
  public interface Precondition {
    /// @throws SpiException with the reason not to replace it
    void check(Salvage state) throws SpiException;
  }

  /// Writes the state of a store as a snapshot.
  private interface StateReader {
    Salvage read(OfflineStore files, OutputStream snapshot) throws SpiException;
  }

  /// A finished replacement.
  ///
  /// @param state what the old store had
  /// @param previous the directory in which the old store is kept
  public record Replaced(Salvage state, Path previous) {}

  /// @throws SpiException when the data directory has no store, or is in use
  public static StoppedStore open(Configuration configuration, PluginRegistry plugins)
      throws SpiException {
    Path data = DirectoryTrust.dataDirectory(configuration);
    String source = configuration.sourceOf(Setting.DATA_DIR);
    new StagedRestore(data).requireNotInterrupted();
    // Before the lock, which would create a misspelt directory and empty an ephemeral one.
    if (!DataDirectory.hasStore(data) || DataDirectory.isLeftover(data)) {
      throw CommandErrors.usage(
          source + " " + data + ": there is no store in " + OfflineStore.directory(data));
    }
    DataDirectory directory = DataDirectory.open(data, source);
    try {
      String name = DataDirectory.storeIn(data, configuration.text(Setting.STORE));
      return new StoppedStore(
          directory, configuration.choice(ExtensionPoint.STORAGE, name, Setting.STORE), plugins);
    } catch (StartException e) {
      release(directory);
      throw e;
    }
  }

  public Path data() {
    return data;
  }

  public ExtensionChoice store() {
    return store;
  }

  /// Whether the data is in an external database, which a replacement leaves as it is.
  public boolean isShared() throws SpiException {
    try (OfflineStore files = OfflineStore.of(data, store, plugins)) {
      return files.isShared();
    }
  }

  /// Reads the files without changing them; empty if the store cannot do that.
  public Optional<LastGoodState> inspect() throws SpiException {
    try (OfflineStore files = OfflineStore.of(data, store, plugins)) {
      return files.salvageLastGoodState(OutputStream.nullOutputStream());
    }
  }

  /// Whether a file is damaged, even if no data is lost.
  public boolean isDamaged() throws SpiException {
    try (OfflineStore files = OfflineStore.of(data, store, plugins)) {
      return files.isDamaged();
    }
  }

  /// Writes an unencrypted backup, which appears only when it is complete.
  public void writeBackup(Path file, Instant now) throws IOException, SpiException {
    Path snapshot = file.resolveSibling(file.getFileName() + ".snapshot.tmp");
    try {
      long revision = copyTo(snapshot, OfflineStore::read).revision();
      BackupHeader header = new BackupHeader(now, revision, store.name(), ThisRelease.version());
      BackupFile.write(
          file,
          out -> {
            BackupOutput backup =
                new BackupOutput(
                    out, header, Optional.empty(), Optional.empty(), new SecureRandom());
            Files.copy(snapshot, backup);
            backup.finish(revision);
          });
    } finally {
      Files.deleteIfExists(snapshot);
    }
  }

  /// Raises the revision of a database that has lost writes, and returns the new one.
  public long bumpRevision(long revisionBump) throws SpiException {
    try (OfflineStore files = OfflineStore.of(data, store, plugins)) {
      long revision = files.bumpRevision(revisionBump);
      // The scheduled backups so far may have writes that the database lacks.
      new BackupIdentity(data).forgetIds();
      return revision;
    } catch (IOException e) {
      throw CommandErrors.failure(data + ": cannot be written: " + FileErrors.reason(e, data), e);
    }
  }

  /// Builds a new store with the state of this one, compares both, and exchanges them. Fails if
  /// damage has made a write unreadable.
  ///
  /// @param revisionBump by how much the new store's revision is higher
  public Replaced replace(ExtensionChoice target, long revisionBump, Precondition precondition)
      throws SpiException {
    AtomicReference<Salvage> copied = new AtomicReference<>();
    Path previous =
        swap(
            target,
            staging -> {
              Path snapshot = staging.resolve("snapshot");
              Salvage state = copyForReplacement(snapshot, OfflineStore::read);
              precondition.check(state);
              fill(staging, target, snapshot, state, revisionBump);
              copied.set(state);
            });
    return new Replaced(Objects.requireNonNull(copied.get()), previous);
  }

  /// As [#replace], with the last good state. If this store is a member of a cluster, the new one
  /// begins a cluster that supersedes it.
  ///
  /// @param accepted what [#inspect] returned
  /// @return the directory in which the old store is kept
  public Path recover(LastGoodState accepted, long revisionBump, Instant now) throws SpiException {
    StateReader reader =
        (files, out) -> {
          if (!files.salvageLastGoodState(out).equals(Optional.of(accepted))) {
            throw new StartException(
                ErrorKind.CORRUPT, "two reads of its files differ; check the disk");
          }
          return accepted.state();
        };
    return swap(
        store,
        staging -> {
          Path snapshot = staging.resolve("snapshot");
          fill(staging, store, snapshot, copyForReplacement(snapshot, reader), revisionBump);
          // The scheduled backups so far may have writes that the new store lacks.
          new BackupIdentity(data).forgetIds();
          new ClusterStateFile(staging)
              .writeRestored(
                  now,
                  accepted.state().revision(),
                  revisionBump,
                  accepted.state().replica().map(Salvage.Replica::cluster).orElse(""));
        });
  }

  /// Exchanges the store for one of the same kind with other contents, and deletes the old one. The
  /// other files of the data directory, such as the PKI, stay.
  public void overwrite(StagedRestore.Contents contents) throws IOException, SpiException {
    Path previous =
        swap(
            store,
            staging -> {
              contents.writeTo(staging);
              // The scheduled backups so far have writes that the new store lacks.
              new BackupIdentity(data).forgetIds();
            });
    DurableDirectory.deleteTree(previous);
  }

  /// Returns the directory in which the old store is kept.
  private Path swap(ExtensionChoice target, StagedRestore.Contents contents) throws SpiException {
    StoreSwap swap = new StoreSwap(data);
    boolean isDecided = false;
    try {
      Path staging = swap.begin();
      requireReplaceable(staging);
      contents.writeTo(staging);
      swap.decide(store.name(), target.name());
      isDecided = true;
      return swap.settle().orElseThrow();
    } catch (IOException e) {
      String reason = FileErrors.reason(e, data);
      throw isDecided || swap.isDecided()
          ? unfinished(reason, e)
          : abandon(swap, notReplaced(reason, e));
    } catch (SpiException e) {
      throw abandon(swap, e);
    }
  }

  /// @param created a directory that this process has created
  private void requireReplaceable(Path created) throws IOException, StartException {
    Path files = OfflineStore.directory(data);
    if (Files.isSymbolicLink(files)
        || !Files.getFileStore(files).equals(Files.getFileStore(created))) {
      throw CommandErrors.usage(
          files
              + ": cannot replace a symlink or a mount point; run the command on a copy of "
              + data
              + " (cp -aL), and copy the result back");
    }
    UserPrincipal owner = Files.getOwner(files);
    if (!owner.equals(Files.getOwner(created))) {
      throw CommandErrors.usage(
          files
              + " belongs to "
              + owner.getName()
              + ", who could not read the new store; run the command as that user");
    }
  }

  private Salvage copyTo(Path snapshot, StateReader reader) throws IOException, SpiException {
    try (OfflineStore files = OfflineStore.of(data, store, plugins);
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(snapshot))) {
      return reader.read(files, out);
    }
  }

  private Salvage copyForReplacement(Path snapshot, StateReader reader)
      throws IOException, StartException {
    try {
      return copyTo(snapshot, reader);
    } catch (SpiException e) {
      throw notReplaced(String.valueOf(e.getMessage()), e);
    }
  }

  private void fill(
      Path staging, ExtensionChoice target, Path snapshot, Salvage state, long revisionBump)
      throws IOException, SpiException {
    long revision = state.revision() + revisionBump;
    Salvage result;
    try (OfflineStore files = OfflineStore.of(staging, target, plugins)) {
      try (InputStream in = new BufferedInputStream(Files.newInputStream(snapshot))) {
        files.restore(in, revisionBump);
      } catch (StorageException e) {
        // A database keeps its data when a command is interrupted before the swap.
        boolean isOccupied = files.isShared() && e.reason() == StorageException.Code.UNSUPPORTED;
        if (isOccupied && containsCopy(files, state, revision, e)) {
          return;
        }
        throw e;
      }
      Files.delete(snapshot);
      if (state.replica().isPresent()) {
        files.supersede(state.replica().get());
      }
      result = files.read(OutputStream.nullOutputStream());
    } catch (SpiException e) {
      throw notReplaced("the new store " + target.name() + " failed: " + e.getMessage(), e);
    }
    if (!isCopy(result, state, revision)) {
      throw new StartException(
          ErrorKind.CORRUPT,
          data
              + ": the store was not replaced: the new one differs in its revision or its hash; it"
              + " has revision %d and %d keys, and should have revision %d and %d keys"
                  .formatted(result.revision(), result.keys(), revision, state.keys()));
    }
  }

  /// @param rejection why the store was not filled, which also gets a failure to read it
  private static boolean containsCopy(
      OfflineStore target, Salvage original, long revision, StorageException rejection) {
    try {
      return isCopy(target.read(OutputStream.nullOutputStream()), original, revision);
    } catch (SpiException e) {
      rejection.addSuppressed(e);
      return false;
    }
  }

  /// The revision may be higher: in etcd, it also advances with writes to other keys.
  private static boolean isCopy(Salvage copy, Salvage original, long revision) {
    return copy.revision() >= revision
        && copy.keys() == original.keys()
        && copy.digest().equals(original.digest())
        && copy.replica().isEmpty();
  }

  private StartException notReplaced(String reason, Throwable cause) {
    return CommandErrors.failure(data + ": the store was not replaced: " + reason, cause);
  }

  private StartException unfinished(String reason, Throwable cause) {
    return CommandErrors.failure(
        data
            + ": the new store is complete, but it has not replaced the old one yet: "
            + reason
            + "; fix that, and the next startup completes the replacement",
        cause);
  }

  private static SpiException abandon(StoreSwap swap, SpiException failure) {
    try {
      swap.settle();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  @Override
  public void close() throws StartException {
    release(directory);
  }

  private static void release(DataDirectory directory) throws StartException {
    try {
      directory.close();
    } catch (IOException e) {
      throw CommandErrors.fileFailure(directory.path() + ": cannot release the lock", e);
    }
  }
}
