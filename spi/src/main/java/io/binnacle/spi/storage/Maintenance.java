package io.binnacle.spi.storage;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/// Maintains the store: compaction, snapshots, verification, status and quota. Thread-safe.
///
/// Writes a backup and fills a new store from it:
///
/// ```java
/// long revision = backend.maintenance().snapshot(out);
///
/// other.maintenance().restore(in, 1_000_000); // before other.start()
/// other.start();
/// ```
public interface Maintenance {

  /// Removes the history below `revision`: afterwards, a read at a lower revision or a watch from
  /// one fails with `COMPACTED`. Entries that exist at `revision` are kept. Compacting again to the
  /// same or a lower revision does nothing.
  ///
  /// @throws StorageException `FUTURE_REVISION` when the store has not reached this revision
  void compact(long revision) throws StorageException;

  /// Returns the lowest revision that can still be read; 0 when nothing was ever compacted.
  long compactedRevision() throws StorageException;

  /// Writes the state at one revision to `out`, with a checksum, while the store serves. Does not
  /// close `out`.
  ///
  /// @return the revision written
  /// @throws StorageException `UNSUPPORTED` without [Capability#SNAPSHOTS]
  long snapshot(OutputStream out) throws StorageException;

  /// Fills an empty store from a snapshot. Called before [StorageBackend#start], on a backend whose
  /// directory holds no data.
  ///
  /// @param in a snapshot that [#snapshot] wrote
  /// @param revisionBump by how much to advance the revision, so that it is above every revision
  ///   that the lost store may have acknowledged
  /// @throws StorageException `CORRUPT` when the checksum or the format is wrong; the store is then
  ///   still empty. `UNSUPPORTED` without [Capability#SNAPSHOTS]
  void restore(InputStream in, long revisionBump) throws StorageException;

  /// Reads all files in the store's directory and reports all damage that it finds. Called before
  /// [StorageBackend#start]; changes nothing.
  ///
  /// @return a sentence for each damage that names the file and states what to do; empty when
  ///   nothing is damaged
  /// @throws StorageException `UNSUPPORTED` when the store keeps no files
  default List<String> verify() throws StorageException {
    throw new StorageException(
        StorageException.Code.UNSUPPORTED, "this store cannot verify its files");
  }

  /// Reads all of this member's files at full speed while the store serves, and starts to repair
  /// what is damaged. Does not wait for the repair. Concurrent calls may share one pass.
  ///
  /// ```java
  /// for (FileProblem problem : backend.maintenance().scrub()) {
  ///   System.out.println(problem.file() + ": " + problem.description());
  /// }
  /// ```
  ///
  /// @return the damage that this pass found; empty if all files are intact
  /// @throws StorageException `CLOSED` when the store stops meanwhile, as it may because of the
  ///   damage; `UNSUPPORTED` by default
  /// @since 1.5
  default List<FileProblem> scrub() throws StorageException {
    throw new StorageException(
        StorageException.Code.UNSUPPORTED, "this store cannot check its files while it serves");
  }

  /// Returns the known problems of this member's files, for `binnacle doctor` and the metrics. A
  /// repaired one is included until the administrator has dealt with it. Never fails or blocks;
  /// empty by default.
  ///
  /// @since 1.5
  default List<FileProblem> fileProblems() {
    return List.of();
  }

  /// Writes the state in the store's files to `out` as [#snapshot] does, without other members. It
  /// includes every write that reached these files, acknowledged or not. Called instead of
  /// [StorageBackend#start]; changes nothing. Does not close `out`.
  ///
  /// A store on one machine need not offer this: it is started and asked for a snapshot.
  ///
  /// @throws StorageException `CORRUPT` naming a damaged file; `UNSUPPORTED` by default, before
  ///   anything is written
  /// @since 1.2
  default Salvage salvage(OutputStream out) throws StorageException {
    throw new StorageException(
        StorageException.Code.UNSUPPORTED, "this store cannot be read without starting it");
  }

  /// Like [#salvage], but if files are damaged, writes the newest state that the store had before
  /// the first write that cannot be read. The caller must not use it without the administrator's
  /// consent to the losses. By default, this is [#salvage].
  ///
  /// @throws StorageException `CORRUPT` when no state is left
  /// @since 1.5
  default LastGoodState salvageLastGoodState(OutputStream out) throws StorageException {
    return new LastGoodState(salvage(out), List.of());
  }

  /// Makes this store the only member of a new cluster that replaces the cluster of `former`.
  /// Members of that cluster that reach this one must stop serving. Called after [#restore] and
  /// before [StorageBackend#start].
  ///
  /// @param former the member whose state was restored, as [#salvage] returned it
  /// @throws StorageException `UNSUPPORTED` by default
  /// @since 1.2
  default void supersede(Salvage.Replica former) throws StorageException {
    throw new StorageException(
        StorageException.Code.UNSUPPORTED, "this store cannot replace a cluster");
  }

  /// Repairs a store that has gone back in time, such as a database that was restored with its own
  /// tools. Raises the revision without changing an entry, and compacts all history, so that no
  /// revision is used twice and all watches fail with `COMPACTED`. Atomic. Called instead of
  /// [StorageBackend#start].
  ///
  /// @param revisionBump what to add to the highest revision that this server knows of; positive
  /// @return the new revision
  /// @throws StorageException `MEMBER` while servers use the store; `UNSUPPORTED` by default
  /// @since 1.4
  default long bumpRevision(long revisionBump) throws StorageException {
    throw new StorageException(
        StorageException.Code.UNSUPPORTED, "this store cannot raise its revision in place");
  }

  /// Returns the sizes, revisions and latencies of the store.
  StorageStatus status() throws StorageException;

  /// Shrinks the store's files by the space that compaction has freed in them, while the store
  /// serves.
  void defragment() throws StorageException;

  /// Removes from the files of this member every value that was replaced or deleted before the
  /// compacted revision, also from logs and snapshots. Returns when no file has it any more, while
  /// the store serves. Takes more time and space than [#defragment]; it is for secrets that were
  /// stored in plain text. A store whose files keep no old values after [#defragment] can call
  /// that.
  ///
  /// @throws StorageException `TIMEOUT` when files are still needed, by a member that is behind for
  ///   instance; `UNSUPPORTED`, by default, when the store cannot promise it
  /// @since 1.2
  default void purgeHistory() throws StorageException {
    throw new StorageException(
        StorageException.Code.UNSUPPORTED, "this store cannot remove old values from its files");
  }

  /// Returns a hash over all live entries (key, value, create and mod revision, version) at a
  /// revision; equal on members that agree.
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
