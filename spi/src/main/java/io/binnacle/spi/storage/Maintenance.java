package io.binnacle.spi.storage;

import java.util.List;
import java.util.Optional;

/// Maintains the store: compaction, snapshots, verification, status and quota. Thread-safe.
///
/// The server owns the format of backups, so a store only passes entries:
///
/// ```java
/// long revision = backend.maintenance().snapshot(sink);
///
/// other.maintenance().restore(source, 1_000_000); // before other.start()
/// other.start();
/// ```
///
/// What only some stores can do is behind an `Optional`, such as [#verification]. Each of these is
/// present or empty for the whole life of the backend, and the commands say what a store lacks.
public interface Maintenance {

  /// Removes the history below `revision`: afterwards, a read at a lower revision or a watch from
  /// one fails with `COMPACTED`. Entries that exist at `revision` are kept. Compacting again to the
  /// same or a lower revision does nothing.
  ///
  /// @throws StorageException `FUTURE_REVISION` when the store has not reached this revision
  void compact(long revision) throws StorageException;

  /// Returns the lowest revision that can still be read; 0 when nothing was ever compacted.
  long compactedRevision() throws StorageException;

  /// Passes the state at the newest revision to `sink`, while the store serves. Commits must not
  /// wait for the sink.
  ///
  /// @return the revision of the snapshot
  /// @throws StorageException what the sink throws; `UNSUPPORTED` without [Capability#DURABLE]
  long snapshot(SnapshotSink sink) throws StorageException;

  /// Fills an empty store from a snapshot. The entries keep their revisions and versions, and the
  /// leases their ids. All earlier revisions count as compacted. Called before
  /// [StorageBackend#start], on a backend whose directory holds no data.
  ///
  /// @param revisionBump by how much to advance the revision, so that it is above every revision
  ///   that the lost store may have acknowledged
  /// @throws StorageException what the source throws; the store is then still empty. `UNSUPPORTED`
  ///   without [Capability#DURABLE]
  void restore(SnapshotSource source, long revisionBump) throws StorageException;

  /// Present if the store can check its files while it is stopped, for `binnacle verify DIR`.
  default Optional<Verification> verification() {
    return Optional.empty();
  }

  /// See [Maintenance#verification].
  @FunctionalInterface
  interface Verification {
    /// Reads all files in the store's directory and reports all damage that it finds. Called before
    /// [StorageBackend#start]; changes no data.
    ///
    /// @return a sentence for each damage that names the file and states what to do; empty when
    ///   nothing is damaged
    List<String> verify() throws StorageException;
  }

  /// Present if the store can check its files while it serves, for `binnacle scrub`.
  default Optional<Scrubbing> scrubbing() {
    return Optional.empty();
  }

  /// See [Maintenance#scrubbing].
  @FunctionalInterface
  interface Scrubbing {
    /// Reads all of this member's files at full speed, and starts to repair what is damaged. Does
    /// not wait for the repair. Concurrent calls may share one pass.
    ///
    /// @return the damage that this pass found; empty if all files are intact
    /// @throws StorageException `CLOSED` when the store stops meanwhile, as it may because of the
    ///   damage
    List<FileProblem> scrub() throws StorageException;
  }

  /// Returns the known problems of this member's files, for `binnacle doctor` and the metrics. A
  /// repaired one is included until the administrator has dealt with it. Never fails or blocks;
  /// empty by default.
  ///
  /// @since 1.5
  default List<FileProblem> fileProblems() {
    return List.of();
  }

  /// Present if the store can read a member's files without the other members, for `binnacle
  /// recover` and `migrate`. Any other store is started and asked for a [#snapshot].
  default Optional<Recovery> recovery() {
    return Optional.empty();
  }

  /// See [Maintenance#recovery].
  interface Recovery {
    /// Passes the state in the store's files to `sink`. It includes every write that reached these
    /// files, acknowledged or not. Called instead of [StorageBackend#start]; changes nothing.
    ///
    /// @throws StorageException `CORRUPT` naming a damaged file
    Salvage salvage(SnapshotSink sink) throws StorageException;

    /// Like [#salvage], but if files are damaged, passes the newest state that the store had before
    /// the first write that cannot be read. The caller must not use it without the administrator's
    /// consent to the losses.
    ///
    /// @throws StorageException `CORRUPT` when no state is left
    LastGoodState salvageLastGoodState(SnapshotSink sink) throws StorageException;

    /// Makes this store the only member of a new cluster that replaces the cluster of `former`.
    /// Members of that cluster that reach this one must stop serving. Called after
    /// [Maintenance#restore] and before [StorageBackend#start].
    ///
    /// @param former the member whose state was restored, as [#salvage] returned it
    void supersede(Salvage.Replica former) throws StorageException;
  }

  /// Present if the store can be repaired in place after it has gone back in time, such as a
  /// database that was restored with its own tools.
  default Optional<RevisionRepair> revisionRepair() {
    return Optional.empty();
  }

  /// See [Maintenance#revisionRepair].
  @FunctionalInterface
  interface RevisionRepair {
    /// Raises the revision without changing an entry, and compacts all history, so that no revision
    /// is used twice and all watches fail with `COMPACTED`. Atomic. Called instead of
    /// [StorageBackend#start].
    ///
    /// @param revisionBump what to add to the highest revision that this server knows of; positive
    /// @return the new revision
    /// @throws StorageException `MEMBER` while servers use the store
    long bumpRevision(long revisionBump) throws StorageException;
  }

  /// Returns the sizes, revisions and latencies of the store.
  StorageStatus status() throws StorageException;

  /// Shrinks the store's files by the space that compaction has freed in them, while the store
  /// serves.
  void defragment() throws StorageException;

  /// Present if the store can promise that old values leave its files. Otherwise `binnacle secrets
  /// reencrypt` calls [#defragment], and reports that plain text may remain.
  default Optional<Purging> purging() {
    return Optional.empty();
  }

  /// See [Maintenance#purging].
  @FunctionalInterface
  interface Purging {
    /// Removes from the files of this member every value that was replaced or deleted before the
    /// compacted revision, also from logs and snapshots. Returns when no file has it any more,
    /// while the store serves. Takes more time and space than [Maintenance#defragment].
    ///
    /// @throws StorageException `TIMEOUT` when files are still needed, by a member that is behind
    ///   for instance
    void purgeHistory() throws StorageException;
  }

  /// Returns a hash over all live entries at a revision. `binnacle migrate` compares it between
  /// different stores, so it must be computed as [StoreHash] specifies.
  ///
  /// @throws StorageException `COMPACTED` or `FUTURE_REVISION`
  StoreHash hash(long revision) throws StorageException;

  /// Sets the size at which the store refuses all commits except deletions; 0 for no quota.
  void quota(long bytes) throws StorageException;

  /// Returns whether the store keeps the values of ordinary objects in files in its directory, and
  /// returns them as bytes with a [source][io.binnacle.spi.value.Bytes#source]. The heap then holds
  /// only keys and indexes, so the server chooses a higher default [#quota], which also depends on
  /// the free space of that directory's disk.
  ///
  /// Any thread may call it. It never fails or blocks, and always returns the same; false by
  /// default.
  ///
  /// ```java
  /// @Override
  /// public boolean keepsValuesInFiles() {
  ///   return true; // Each entry has Bytes.of(new FileValue(file, position, length)).
  /// }
  /// ```
  ///
  /// @since 1.4
  default boolean keepsValuesInFiles() {
    return false;
  }
}
