package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.commit.Row;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// Creates the store in an engine, empty or from a snapshot, and recognizes an existing one.
/// Confined to one thread.
///
/// The row of the format is written last, so a store is complete once it has that row.
record EngineFiles(OpenEngine engine, Path directory) {
  /// Some engines take a truncated or missing file for a new one. This file shows that it is not.
  private static final String MARKER = "binnacle-store";

  private static final int BATCH_BYTES = 2 << 20;
  private static final int BATCH_ROWS = 2000;

  /// Returns whether the engine has a store.
  ///
  /// @throws StorageException if it has lost its store, or has one that this release cannot read
  boolean hasStore() throws StorageException {
    Optional<StorageEngine.Row> format = engine.get(Layout.FORMAT);
    if (format.isEmpty()) {
      if (Files.exists(directory.resolve(MARKER))) {
        throw Layout.damaged("the engine's files in " + directory + " are missing or empty");
      }
      return false;
    }
    long version = Layout.decodeNumber(format.get());
    if (version != Layout.VERSION) {
      throw new StorageException(
          Code.UNSUPPORTED,
          "%s has format %d, but this release reads only format %d; use a newer release"
              .formatted(directory, version, Layout.VERSION));
    }
    return true;
  }

  void createIfMissing() throws StorageException {
    if (!hasStore()) {
      if (!engine.read(Layout.FIRST, Layout.END, 1).isEmpty()) {
        throw Layout.damaged("a restore into " + directory + " has not finished");
      }
      engine.write(List.of(Layout.encodeNumber(Layout.FORMAT, Layout.VERSION)), List.of());
    }
    mark();
  }

  /// Leaves the engine empty if the source fails.
  void restore(SnapshotSource source, long revisionBump) throws StorageException {
    if (hasStore()) {
      throw new StorageException(Code.UNSUPPORTED, directory + " already holds a store");
    }
    clear();
    try {
      writeEntries(source);
    } catch (StorageException e) {
      try {
        clear();
      } catch (StorageException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw e;
    }
    SnapshotHeader header = source.header();
    SortedMap<Long, Long> leases = header.leaseMillis();
    long revision = header.revision() + revisionBump;
    List<StorageEngine.Row> last = new ArrayList<>();
    leases.forEach((id, ttl) -> last.add(Layout.encodeNumber(Layout.key(Layout.LEASE, id), ttl)));
    last.add(
        Layout.encodeNumber(
            Layout.Setting.LAST_LEASE.key(), leases.isEmpty() ? 0 : leases.lastKey()));
    last.add(Layout.encodeNumber(Layout.Setting.COMPACTED.key(), revision));
    last.add(Layout.encodeNumber(Layout.Setting.CLEANED.key(), revision));
    last.add(Layout.encodeNumber(Layout.Setting.KEYS_AT_CLEANED.key(), header.entryCount()));
    last.add(Layout.encodeNumber(Layout.FORMAT, Layout.VERSION));
    engine.write(last, List.of());
    mark();
  }

  private void writeEntries(SnapshotSource source) throws StorageException {
    List<StorageEngine.Row> batch = new ArrayList<>();
    long bytes = 0;
    for (Optional<Entry> entry = source.next(); entry.isPresent(); entry = source.next()) {
      Row row = Row.put(entry.get(), /* position= */ 0, /* previousRevision= */ 0);
      batch.addAll(Layout.encode(new Layout.StoredChange(row, /* siblings= */ 0)));
      bytes += row.size();
      if (bytes >= BATCH_BYTES || batch.size() >= BATCH_ROWS) {
        engine.write(List.copyOf(batch), List.of());
        batch.clear();
        bytes = 0;
      }
    }
    if (!batch.isEmpty()) {
      engine.write(batch, List.of());
    }
  }

  /// Deletes what an unfinished restore has written: changes, and their values.
  private void clear() throws StorageException {
    while (true) {
      List<StorageEngine.Row> rows =
          engine.read(Layout.key(Layout.CHANGE, 0), Layout.end(Layout.CHANGE), BATCH_ROWS / 2);
      if (rows.isEmpty()) {
        return;
      }
      engine.write(
          List.of(),
          rows.stream()
              .flatMap(row -> Stream.of(row.key(), Layout.withKind(Layout.VALUE, row.key())))
              .toList());
    }
  }

  private void mark() throws StorageException {
    Path marker = directory.resolve(MARKER);
    try {
      if (Files.notExists(marker)) {
        Files.createFile(marker);
      }
    } catch (IOException e) {
      throw new StorageException(Code.ENGINE_FAILED, "cannot create " + marker + ": " + e, e);
    }
  }
}
