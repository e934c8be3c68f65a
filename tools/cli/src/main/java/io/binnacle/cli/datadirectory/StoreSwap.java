package io.binnacle.cli.datadirectory;

import io.binnacle.cli.join.ClusterJoin;
import io.binnacle.cluster.formation.ClusterStateFile;
import io.binnacle.cluster.maintenance.PreviousStores;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.server.storage.OfflineStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Exchanges the store of a data directory for a new one, so that a crash at any point leaves
/// either the old store in force or the new one. The caller holds the directory's lock.
///
/// The new store is built in `store.new`, which is laid out like a data directory. One rename
/// decides: that of the old store into `store.new/previous`. Before it, whoever locks the directory
/// next deletes `store.new`; after it, he does the remaining renames. The old store ends in
/// `previous-N`.
final class StoreSwap {
  private final Path data;
  private final Path staging;
  private final Path previous;

  StoreSwap(Path data) {
    this.data = data;
    this.staging = data.resolve("store.new");
    this.previous = staging.resolve("previous");
  }

  /// Creates the data directory in which the new store is built, and returns it.
  Path begin() throws IOException {
    DurableDirectory.make(OfflineStore.directory(staging), ReadAccess.OWNER);
    return staging;
  }

  /// Decides for the new store, which must be complete and on the disk. [#settle] does the rest.
  void decide(String oldStore, String newStore) throws IOException {
    DurableDirectory.make(previous, ReadAccess.OWNER);
    DurableFile.write(nameIn(previous), ReadAccess.EVERYBODY, oldStore + "\n");
    DurableFile.write(nameIn(staging), ReadAccess.EVERYBODY, newStore + "\n");
    DurableDirectory.move(OfflineStore.directory(data), OfflineStore.directory(previous));
  }

  /// Whether an exchange is decided and not finished. No lock is needed.
  boolean isDecided() {
    return Files.exists(OfflineStore.directory(previous));
  }

  /// Returns the file with the name of the new store, while that of the data directory still names
  /// the old one. No lock is needed.
  Optional<Path> pendingName() {
    return Optional.of(nameIn(staging)).filter(name -> isDecided() && Files.exists(name));
  }

  /// Finishes an exchange that is decided, and removes the remains of one that is not.
  ///
  /// @return where the old store is now; empty if no exchange was decided
  Optional<Path> settle() throws IOException {
    if (!Files.exists(staging)) {
      return Optional.empty();
    }
    Optional<Path> kept = isDecided() ? Optional.of(finish()) : Optional.empty();
    DurableDirectory.deleteTree(staging);
    return kept;
  }

  private Path finish() throws IOException {
    // The new store has joined no cluster.
    for (String name : ClusterJoin.FILES) {
      moveIfPresent(data.resolve(name), previous.resolve(name));
    }
    moveIfPresent(staging.resolve(ClusterStateFile.NAME), data.resolve(ClusterStateFile.NAME));
    moveIfPresent(OfflineStore.directory(staging), OfflineStore.directory(data));
    moveIfPresent(nameIn(staging), nameIn(data));
    Path kept =
        Stream.iterate(1, number -> number + 1)
            .map(number -> PreviousStores.directory(data, number))
            .filter(path -> !Files.exists(path))
            .findFirst()
            .orElseThrow();
    DurableDirectory.move(previous, kept);
    return kept;
  }

  private static void moveIfPresent(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      DurableDirectory.move(from, to);
    }
  }

  private static Path nameIn(Path directory) {
    return directory.resolve(DataDirectory.STORE_NAME);
  }
}
