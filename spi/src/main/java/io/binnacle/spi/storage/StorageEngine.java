package io.binnacle.spi.storage;

import io.binnacle.spi.value.Bytes;
import java.util.List;

/// An ordered map of bytes on disk, from which the server builds a store for one machine. The
/// server supplies revisions, conditions, history, paging, watches, leases, compaction, the quota,
/// group commit, checksums, backups and migration.
///
/// ```java
/// final class MapEngine implements StorageEngine { // Not durable: it only shows the semantics.
///   private final NavigableMap<Bytes, Bytes> map = new ConcurrentSkipListMap<>();
///
///   public List<Row> read(Bytes start, Bytes end, int limit) {
///     return map.subMap(start, end).entrySet().stream()
///         .limit(limit)
///         .map(row -> new Row(row.getKey(), row.getValue()))
///         .toList();
///   }
///
///   public void write(List<Row> puts, List<Bytes> deletes) {
///     puts.forEach(row -> map.put(row.key(), row.value()));
///     deletes.forEach(map::remove);
///   }
///   …
/// }
/// ```
///
/// **Files.** All data belongs in the data directory of the factory's context, which exists when
/// [#open] is called. Commands such as `migrate` fill an engine in one directory, close it and move
/// the directory, so the files must not record their own path.
///
/// **Threads.** One thread at a time calls [#write] or [#defragment]. Meanwhile any number of
/// threads call [#read], which may be virtual threads and may be interrupted. Nothing overlaps with
/// [#open] or [#close].
///
/// **Errors.** Throw the library's own exceptions. The caller of a failed read gets
/// [StorageException.Code#ENGINE_FAILED], and the server continues.
///
/// To test an engine, extend `EngineContract` from `io.binnacle:engine-tck`.
public interface StorageEngine {
  /// A key and its value. They are the server's own encoding, not Kubernetes keys and objects.
  ///
  /// @param key 1 to 32 arbitrary bytes
  /// @param value 1 to [StorageLimits#COMMIT_BYTES] arbitrary bytes
  record Row(Bytes key, Bytes value) {}

  /// Opens the files, or creates them if there are none. After a crash, it recovers every batch for
  /// which [#write] has returned.
  ///
  /// @throws Exception if the engine cannot work; the server then exits with the message
  void open() throws Exception;

  /// Returns the rows from `start` (inclusive) to `end` (exclusive), in ascending order of their
  /// keys as unsigned bytes. It sees every batch for which [#write] has returned, and may see any
  /// part of a batch in progress.
  ///
  /// @param limit the maximum number of rows. Return fewer only if the range has no more
  List<Row> read(Bytes start, Bytes end, int limit) throws Exception;

  /// Inserts or replaces some rows and deletes others, all or none of them. Returns when the batch
  /// would survive a power failure. No key occurs twice, and a deleted key may not exist.
  ///
  /// @throws StorageException `NO_SPACE` or `ENGINE_FAILED`, only if certainly nothing was written
  ///   and the engine still works. The server rejects the requests of this batch, and continues
  /// @throws Exception in all other cases. The outcome is then unknown, so the server exits
  void write(List<Row> puts, List<Bytes> deletes) throws Exception;

  /// Returns the space of deleted rows to the file system, as far as the engine can. Called when an
  /// administrator asks for it; writes wait meanwhile.
  void defragment() throws Exception;

  /// Returns whether no file contains a deleted row after [#defragment]. If not, `binnacle secrets
  /// reencrypt` reports that plain text may remain on disk. Constant, and called at any time.
  boolean erasesDeletedRows();

  /// Releases the files. Called once after each [#open], even if that has failed. The engine may
  /// then be opened again.
  void close() throws Exception;
}
