package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.Journal;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.files.Fsync;
import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/// Compaction, backups, verification, status and quota of the store. Thread-safe.
final class H2Maintenance implements Maintenance, Maintenance.Verification, Maintenance.Purging {
  /// A row's ID has 43 bits for its revision. The rest of them are for later writes.
  private static final long MAX_RESTORED_REVISION = 8_000_000_000_000L;

  private static final long PURGE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long PURGE_PAUSE_MILLIS = 100;

  private final H2Backend backend;
  private final Path directory;

  H2Maintenance(H2Backend backend, Path directory) {
    this.backend = backend;
    this.directory = directory;
  }

  @Override
  public void compact(long revision) throws StorageException {
    backend.engine().state().compact(revision);
  }

  @Override
  public long compactedRevision() throws StorageException {
    return backend.engine().state().timeline().compactedRevision();
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    return backend.engine().state().snapshot(sink);
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    backend.checkNotStarted();
    Backup backup = Backup.read(source);
    List<Entry> byRevision = new ArrayList<>(backup.entries());
    byRevision.sort(Comparator.comparingLong(Entry::modRevision).thenComparing(Entry::key));
    List<Row> rows = new ArrayList<>(byRevision.size());
    for (Entry entry : byRevision) {
      boolean sameRevision = !rows.isEmpty() && rows.getLast().revision() == entry.modRevision();
      int position = sameRevision ? rows.getLast().position() + 1 : 0;
      long previousRevision = 0; // A backup has no replaced entries.
      rows.add(Row.put(entry, position, previousRevision));
    }
    long revision = backup.revision() + revisionBump;
    if (revision > MAX_RESTORED_REVISION) {
      throw new StorageException(
          StorageException.Code.UNSUPPORTED,
          "the revision %d exceeds the limit of %d; use a smaller --revision-bump or another store"
              .formatted(revision, MAX_RESTORED_REVISION));
    }
    try {
      if (Files.exists(Tables.file(directory)) || Journal.exists(directory.resolve("journal"))) {
        throw new IOException(directory + " already holds a store");
      }
      fill(rows, revision, backup.leases());
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.NO_SPACE, "the backup cannot be restored: " + e.getMessage(), e);
    }
  }

  @Override
  public List<String> verify() throws StorageException {
    backend.checkNotStarted();
    return new StoreVerifier(directory).verify();
  }

  private void fill(List<Row> rows, long revision, SortedMap<Long, Long> leases)
      throws IOException {
    Tables tables = Tables.open(directory);
    try {
      tables.fill(rows, revision, leases);
      tables.checkpoint();
      tables.close();
      Fsync.force(directory);
    } catch (IOException e) {
      tables.abandon();
      Files.deleteIfExists(Tables.file(directory));
      throw e;
    }
  }

  @Override
  public Optional<Verification> verification() {
    return Optional.of(this);
  }

  @Override
  public Optional<Purging> purging() {
    return Optional.of(this);
  }

  @Override
  public StorageStatus status() throws StorageException {
    Engine engine = backend.engine();
    try {
      return engine
          .state()
          .status(
              engine.tables().bytesOnDisk() + engine.journal().bytesOnDisk(),
              engine.log().syncLatency());
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT,
          "the size of the files cannot be read: " + e.getMessage(),
          e);
    }
  }

  @Override
  public void defragment() throws StorageException {
    try {
      backend.engine().tables().defragment();
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.NO_SPACE, "the file cannot be rewritten: " + e.getMessage(), e);
    }
  }

  /// Copies the tables without the removed rows, after the journal has nothing from before.
  @Override
  public void purgeHistory() throws StorageException {
    Engine engine = backend.engine();
    long last = engine.journal().lastFrame();
    engine.journal().requestNewFile();
    long end = System.nanoTime() + PURGE_TIMEOUT_NANOS;
    try {
      do {
        if (System.nanoTime() - end >= 0) {
          throw new StorageException(
              StorageException.Code.TIMEOUT, "the tables do not have all changes yet");
        }
        quota(engine.state().quota().limit()); // Writes a frame, and changes nothing.
        StoreErrors.pause(PURGE_PAUSE_MILLIS, StorageException.Code.TIMEOUT, "interrupted");
      } while (engine.journal().firstFrame() <= last
          || engine.tables().metadata().cleanedRevision() < compactedRevision());
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "the tables cannot be read: " + e.getMessage(), e);
    }
    defragment();
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    return backend.engine().state().hash(revision);
  }

  @Override
  public void quota(long bytes) throws StorageException {
    backend.engine().state().setQuota(bytes);
  }
}
