package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.Journal;
import io.binnacle.backend.h2.log.Row;
import io.binnacle.backend.h2.log.StoreMutation;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.files.Fsync;
import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/// Compaction, backups, verification, status and quota of the store. Thread-safe.
final class H2Maintenance implements Maintenance {
  /// A row's ID has 43 bits for its revision. The rest of them are for later writes.
  private static final long MAX_RESTORED_REVISION = 8_000_000_000_000L;

  private static final long PURGE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long PURGE_PAUSE_MILLIS = 100;

  private final H2Backend backend;
  private final Path directory;
  private final RecentLatencies commitLatencies;

  H2Maintenance(H2Backend backend, Path directory, RecentLatencies commitLatencies) {
    this.backend = backend;
    this.directory = directory;
    this.commitLatencies = commitLatencies;
  }

  @Override
  public void compact(long revision) throws StorageException {
    Engine engine = backend.engine();
    RevisionTimeline timeline = engine.timeline();
    engine
        .writer()
        .write(
            batch -> {
              if (revision > batch.newest().number()) {
                timeline.checkReadable(revision); // Fails: there is no such revision yet.
              }
              if (revision > timeline.compactedRevision()) {
                batch.add(
                    new StoreMutation.HistoryCompacted(revision),
                    () -> timeline.compactTo(revision));
              }
              return true;
            },
            Deadline.usual());
  }

  @Override
  public long compactedRevision() throws StorageException {
    return backend.engine().timeline().compactedRevision();
  }

  @Override
  public long snapshot(OutputStream out) throws StorageException {
    Engine engine = backend.engine();
    StoreRevision newest = engine.timeline().newest();
    try {
      Backup.write(newest, engine.leases().ttls(), out);
      return newest.number();
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.TIMEOUT, "the backup could not be written: " + e.getMessage(), e);
    }
  }

  @Override
  public void restore(InputStream in, long revisionBump) throws StorageException {
    backend.checkNotStarted();
    Backup backup = Backup.read(in);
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
  public StorageStatus status() throws StorageException {
    Engine engine = backend.engine();
    StoreRevision newest = engine.timeline().newest();
    try {
      return new StorageStatus(
          newest.number(),
          engine.timeline().compactedRevision(),
          newest.state().size(),
          engine.tables().bytesOnDisk() + engine.journal().bytesOnDisk(),
          engine.storageQuota().used(),
          engine.storageQuota().limit(),
          engine.writer().syncLatencies().median(),
          commitLatencies.median());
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
        quota(engine.storageQuota().limit()); // Writes a frame, and changes nothing.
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
    RevisionTimeline timeline = backend.engine().timeline();
    return new StoreHash(revision, timeline.compactedRevision(), timeline.at(revision).hash());
  }

  @Override
  public void quota(long bytes) throws StorageException {
    Engine engine = backend.engine();
    engine
        .writer()
        .write(
            batch -> {
              batch.add(
                  new StoreMutation.QuotaSet(bytes), () -> engine.storageQuota().setLimit(bytes));
              return true;
            },
            Deadline.usual());
  }
}
