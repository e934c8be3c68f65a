package io.binnacle.server.storage;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.files.FileErrors;
import io.binnacle.files.TextFile;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.extension.UnstartedPeerNetwork;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.FileLoader;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.Meters;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.Workload;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tls.PeerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Opens the store of a data directory while no server runs, for commands such as `restore` and
/// `verify`. Confined to one thread; the caller holds the directory's lock.
public final class OfflineStore implements AutoCloseable {
  private static final String DIRECTORY = "store";

  private final Metrics metrics = new Metrics();

  private final AtomicReference<String> fatalError = new AtomicReference<>("");
  private final StorageBackend storage;

  private OfflineStore(
      Path dataDirectory,
      ExtensionChoice choice,
      PluginRegistry plugins,
      Optional<PeerNetwork> peers)
      throws SpiException {
    Context context =
        new Context(
            choice.name(),
            directory(dataDirectory),
            Clock.systemUTC(),
            new SecureRandom(),
            metrics.meters("storage_" + choice.name()),
            metrics.kubernetesMeters(),
            peers,
            fatalError);
    this.storage =
        plugins.createStore(choice, context, new PluginFailureLog(Meters.none(), context.ticker()));
  }

  /// Creates the store without starting it.
  ///
  /// @throws SpiException when no plugin provides the store that `choice` names, or its
  ///   configuration is invalid
  public static OfflineStore of(Path dataDirectory, ExtensionChoice choice, PluginRegistry plugins)
      throws SpiException {
    return new OfflineStore(dataDirectory, choice, plugins, Optional.empty());
  }

  /// Whether this kind of store is replicated or shared, so that a server can join others. Neither
  /// starts the store nor writes anything.
  ///
  /// @throws SpiException when no plugin provides the store that `choice` names, or its
  ///   configuration is invalid
  public static boolean supportsJoining(
      Path dataDirectory, ExtensionChoice choice, PluginRegistry plugins, PeerSettings self)
      throws SpiException {
    try (OfflineStore store =
        new OfflineStore(
            dataDirectory, choice, plugins, Optional.of(new UnstartedPeerNetwork(self)))) {
      return store.storage.capabilities().contains(Capability.REPLICATED)
          || store.storage.leadership().isPresent();
    }
  }

  /// The directory of the store in a data directory.
  public static Path directory(Path dataDirectory) {
    return dataDirectory.resolve(DIRECTORY);
  }

  /// Whether a data directory has a store, of any kind.
  public static boolean exists(Path dataDirectory) throws StartException {
    Path directory = directory(dataDirectory);
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      // The directory may be the root of a file system.
      return files.anyMatch(file -> !file.endsWith("lost+found"));
    } catch (IOException e) {
      throw new StartException(
          ErrorKind.UNAVAILABLE, directory + ": cannot be read: " + FileErrors.reason(e), e);
    }
  }

  /// Deletes the files that describe the store of a data directory, before it gets another store.
  public static void deleteMarkers(Path dataDirectory) throws SpiException {
    StoreOnlyData.unmark(dataDirectory);
    VersionHint.delete(dataDirectory);
  }

  /// Restores the store from a snapshot.
  ///
  /// @param revisionBump by how much to advance the revision, so that it is above every revision
  ///   that the lost store may have acknowledged
  public void restore(InputStream snapshot, long revisionBump) throws SpiException {
    restore(BackupReader.open(snapshot), revisionBump);
  }

  /// As [#restore(InputStream, long)], from a snapshot that is not a backup.
  public void restore(SnapshotSource snapshot, long revisionBump) throws SpiException {
    storage.maintenance().restore(snapshot, revisionBump);
  }

  /// Raises the revision of a store that has gone back in time, and returns the new one.
  public long bumpRevision(long revisionBump) throws SpiException {
    return require(storage.maintenance().revisionRepair(), "raise its revision in place")
        .bumpRevision(revisionBump);
  }

  /// Verifies all files of the store.
  ///
  /// @return the problems found
  public List<String> verify() throws StorageException {
    return require(storage.maintenance().verification(), "verify its files").verify();
  }

  /// Whether the store can be restored, and keeps what it gets.
  public boolean keepsRestoredData() {
    return storage.capabilities().contains(Capability.DURABLE);
  }

  /// Writes the state in the store's files as a snapshot, without changing them.
  ///
  /// @return empty when the store cannot do that
  public Optional<Salvage> salvage(OutputStream snapshot) throws StorageException {
    Optional<Maintenance.Recovery> recovery = storage.maintenance().recovery();
    return recovery.isEmpty()
        ? Optional.empty()
        : Optional.of(BackupWriter.write(snapshot, recovery.get()::salvage));
  }

  /// As [#salvage], but without the writes that damage has made unreadable, and all later ones.
  public Optional<LastGoodState> salvageLastGoodState(OutputStream snapshot)
      throws StorageException {
    Optional<Maintenance.Recovery> recovery = storage.maintenance().recovery();
    return recovery.isEmpty()
        ? Optional.empty()
        : Optional.of(BackupWriter.write(snapshot, recovery.get()::salvageLastGoodState));
  }

  /// Whether [#verify] finds a problem; false if the store cannot verify its files.
  public boolean isDamaged() throws StorageException {
    return storage.maintenance().verification().isPresent() && !verify().isEmpty();
  }

  private static <T> T require(Optional<T> feature, String task) throws StorageException {
    return feature.orElseThrow(
        () -> new StorageException(StorageException.Code.UNSUPPORTED, "this store cannot " + task));
  }

  /// As [#salvage]. A store that cannot do that is started as a server would, and closed.
  ///
  /// @throws SpiException also when other servers use a shared store, whose writes would be missed
  public Salvage read(OutputStream snapshot) throws SpiException {
    Optional<Salvage> salvaged = salvage(snapshot);
    if (salvaged.isPresent()) {
      return salvaged.get();
    }
    startAsThisMachine();
    try {
      requireNoOtherServers();
      // All at one revision, since a lease may expire meanwhile.
      long revision = BackupWriter.write(snapshot, storage.maintenance()::snapshot);
      ListOptions count = new ListOptions(ReadOptions.at(revision), 1, /* keysOnly= */ true);
      Page page = storage.store().list(KeyRange.all(), count);
      Bytes digest = storage.maintenance().hash(revision).digest();
      requireNoFatalError();
      requireNoOtherServers();
      return new Salvage(
          revision, page.entries().size() + page.remaining(), digest, Optional.empty());
    } finally {
      storage.close();
    }
  }

  /// Work on a started store.
  @FunctionalInterface
  public interface StoreWork {
    void run(Store store) throws SpiException, IOException;
  }

  /// Starts the store as a server would, runs the work, and closes the store.
  ///
  /// @throws SpiException also when other servers use a shared store
  public void whileAlone(StoreWork work) throws SpiException, IOException {
    startAsThisMachine();
    try {
      requireNoOtherServers();
      work.run(storage.store());
    } finally {
      storage.close();
    }
  }

  private void startAsThisMachine() throws SpiException {
    try {
      storage.start();
    } catch (StorageException e) {
      // Without a server, the store has the name of this machine, which is also a server's default.
      throw isShared() && e.reason() == StorageException.Code.MEMBER
          ? usedByOthers("one with the name of this machine")
          : e;
    }
  }

  private void requireNoOtherServers() throws StartException {
    List<String> others =
        storage.leadership().stream()
            .flatMap(view -> view.servers().stream().filter(name -> !name.equals(view.self())))
            .toList();
    if (!others.isEmpty()) {
      throw usedByOthers(String.join(", ", others));
    }
  }

  private static StartException usedByOthers(String servers) {
    return new StartException(
        ErrorKind.UNAVAILABLE,
        "other servers use it ("
            + servers
            + "); stop them first. A server that was killed is listed for a few more seconds");
  }

  /// Whether the data is in a database that several servers can use, not in the data directory.
  public boolean isShared() {
    return storage.leadership().isPresent()
        && !storage.capabilities().contains(Capability.REPLICATED);
  }

  /// After [#restore], makes the store the only member of a cluster that replaces that of `former`.
  public void supersede(Salvage.Replica former) throws SpiException {
    require(storage.maintenance().recovery(), "replace a cluster").supersede(former);
  }

  /// Starts the store as a server would, reads its status and closes it.
  public StorageStatus loadStatus() throws SpiException {
    storage.start();
    try {
      StorageStatus status = storage.maintenance().status();
      requireNoFatalError();
      return status;
    } finally {
      storage.close();
    }
  }

  private void requireNoFatalError() throws StartException {
    if (!fatalError.get().isEmpty()) {
      throw new StartException(ErrorKind.CORRUPT, fatalError.get());
    }
  }

  @Override
  public void close() {

    metrics.close();
  }

  /// The context for a store without a server.
  private record Context(
      String instanceName,
      Path dataDirectory,
      Clock clock,
      RandomGenerator random,
      Meters meters,
      Meters kubernetesMeters,
      Optional<PeerNetwork> peers,
      AtomicReference<String> fatalError)
      implements StoreContext {
    @Override
    public Ticker ticker() {
      return Ticker.system();
    }

    @Override
    public MemoryAccounting memory() {
      return MemoryAccounting.NONE;
    }

    @Override
    public Workload workload() {
      return Workload.NONE;
    }

    @Override
    public String readText(Path file) throws SpiException {
      return TextFile.read(file);
    }

    @Override
    public <T> Supplier<T> watchFiles(List<Path> files, FileLoader<T> loader) throws SpiException {
      T value = loader.load();
      return () -> value;
    }

    @Override
    public void fail(String reason, Throwable cause) {
      fatalError.set(reason);
    }
  }
}
