package io.binnacle.backend.h2.sql;

import io.binnacle.backend.h2.log.DamagedFileException;
import io.binnacle.backend.h2.log.Frame;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.storage.KeyRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/// The tables of the store, in one file of H2. They contain a row for each change of a key, except
/// those that a compaction made obsolete, and the leases.
///
/// Thread-safe: all calls run one after the other on the thread of the [H2Database].
///
/// Writes are not durable until [#checkpoint] returns; the journal contains the writes that a crash
/// loses. After a crash, the file has the state between two transactions: H2's background thread,
/// which would write pages of an unfinished transaction, is disabled, and transactions are small.
/// So the store does not depend on how H2 recovers an interrupted transaction.
public final class Tables implements AutoCloseable {
  private static final long FORMAT = 1;

  /// The maximum size of a transaction. It is far below the size at which H2 writes pages of an
  /// unfinished transaction.
  private static final long TRANSACTION_BYTES = 1 << 20;

  private static final int TRANSACTION_ROWS = 500;

  private final Path directory;
  private final H2Database database;

  /// Whether the last apply has not finished. If it failed, it may have left rows behind. Used by
  /// the thread that applies.
  private boolean applyUnfinished;

  private Tables(Path directory) throws IOException {
    this.directory = directory;
    this.database = new H2Database(directory, connection -> prepare(connection, directory));
  }

  private static void prepare(Connection connection, Path directory)
      throws SQLException, DamagedFileException {
    H2Database.execute(connection, ChangesTable.CREATE);
    H2Database.execute(connection, MetaTable.CREATE);
    H2Database.execute(connection, LeasesTable.CREATE);
    Long format = MetaTable.read(connection).get(MetaTable.Name.FORMAT);
    if (format == null) {
      MetaTable.write(connection, MetaTable.Name.FORMAT, FORMAT);
    } else if (format != FORMAT) {
      throw new DamagedFileException(
          file(directory),
          "its format version is " + format + "; this release supports version " + FORMAT);
    }
  }

  /// The numbers in the table `meta`.
  ///
  /// @param appliedFrame the last frame of the journal that was applied to the tables
  /// @param revision the newest revision in the tables
  /// @param compactedRevision the lowest revision that may be read
  /// @param cleanedRevision the revision up to which obsolete rows were deleted after a compaction
  /// @param quota the storage quota in bytes; 0 for none
  /// @param lastLeaseId the id of the last granted lease
  public record Metadata(
      long appliedFrame,
      long revision,
      long compactedRevision,
      long cleanedRevision,
      long quota,
      long lastLeaseId) {}

  /// Called for a damaged row of a revision.
  public interface DamageVisitor {
    void visit(long revision, String damage) throws DamagedFileException;
  }

  /// Opens the database, or creates it in an empty directory.
  ///
  /// @throws DamagedFileException when the file is damaged
  public static Tables open(Path directory) throws IOException {
    Files.createDirectories(directory);
    H2Database.deleteFreshFile(directory);
    return new Tables(directory);
  }

  /// Opens the database for a verification, which changes nothing: its caller only reads, and then
  /// calls [#abandon].
  ///
  /// @throws DamagedFileException when the file is damaged
  public static Tables openToVerify(Path directory) throws IOException {
    if (!Files.exists(file(directory))) {
      throw new DamagedFileException(file(directory), "it is missing");
    }
    return new Tables(directory);
  }

  /// Returns the file of the tables in a directory.
  public static Path file(Path directory) {
    return H2Database.file(directory);
  }

  public Metadata metadata() throws IOException {
    Map<MetaTable.Name, Long> metadata = database.call(MetaTable::read);
    return new Metadata(
        metadata.getOrDefault(MetaTable.Name.FRAME, 0L),
        metadata.getOrDefault(MetaTable.Name.REVISION, 1L),
        metadata.getOrDefault(MetaTable.Name.COMPACTED, 0L),
        metadata.getOrDefault(MetaTable.Name.CLEANED, 0L),
        metadata.getOrDefault(MetaTable.Name.QUOTA, 0L),
        metadata.getOrDefault(MetaTable.Name.LEASE, 0L));
  }

  /// Checks tables that no server has started with, and so only a restore can have written. A
  /// restore writes the revision last.
  ///
  /// @throws DamagedFileException if the restore was interrupted
  public void checkRestoreFinished() throws IOException {
    if (!database.call(MetaTable::read).containsKey(MetaTable.Name.REVISION)) {
      throw new DamagedFileException(
          file(directory),
          "a restore or import has not finished writing it; delete it and run that command again");
    }
  }

  public SortedMap<Long, Long> leases() throws IOException {
    return database.call(LeasesTable::read);
  }

  /// Visits every row in the order of revisions, on the database's thread; fails at the first
  /// damaged row.
  public void visitRows(Consumer<Row> visitor) throws IOException {
    visitRows(
        visitor,
        (_, damage) -> {
          throw new DamagedFileException(file(directory), damage);
        });
  }

  /// Visits every row in the order of revisions, including damaged rows, on the database's thread.
  public void visitRows(Consumer<Row> visitor, DamageVisitor damaged) throws IOException {
    database.call(
        connection -> {
          ChangesTable.visitRows(connection, visitor, damaged);
          return true;
        });
  }

  /// Returns the changes of a range in the revisions above `after` up to `upTo`. Ends earlier, with
  /// a whole revision, when the rows have `maxBytes`.
  public RowHistory.Changes changes(KeyRange range, long after, long upTo, long maxBytes)
      throws IOException {
    return database.call(
        connection -> ChangesTable.changes(connection, range, after, upTo, maxBytes));
  }

  /// Applies the changes in frames. The last transaction writes the number of the last frame and
  /// the newest revision; rows above that revision are left over from an interrupted apply.
  public void apply(List<Frame> frames) throws IOException {
    List<Row> rows = new ArrayList<>();
    List<StoreMutation> others = new ArrayList<>();
    for (Frame frame : frames) {
      for (StoreMutation mutation : frame.mutations()) {
        if (mutation instanceof StoreMutation.KeyChanged(Row row)) {
          rows.add(row);
        } else {
          others.add(mutation);
        }
      }
    }
    if (applyUnfinished) {
      deleteAbove(metadata().revision());
    }
    applyUnfinished = true;
    insert(rows);
    database.transaction(
        connection -> {
          for (StoreMutation mutation : others) {
            applyMutation(connection, mutation);
          }
          if (!rows.isEmpty()) {
            MetaTable.write(connection, MetaTable.Name.REVISION, rows.getLast().revision());
          }
          MetaTable.write(connection, MetaTable.Name.FRAME, frames.getLast().number());
        });
    applyUnfinished = false;
  }

  private static void applyMutation(Connection connection, StoreMutation mutation)
      throws SQLException {
    switch (mutation) {
      case StoreMutation.LeaseGranted granted -> {
        LeasesTable.put(connection, granted.leaseId(), granted.ttlMillis());
        MetaTable.write(connection, MetaTable.Name.LEASE, granted.leaseId());
      }
      case StoreMutation.LeaseEnded ended -> LeasesTable.remove(connection, ended.leaseId());
      case StoreMutation.HistoryCompacted compacted ->
          MetaTable.write(connection, MetaTable.Name.COMPACTED, compacted.revision());
      case StoreMutation.QuotaSet quota ->
          MetaTable.write(connection, MetaTable.Name.QUOTA, quota.bytes());
      case StoreMutation.KeyChanged changed -> {}
    }
  }

  /// Adds rows in transactions that are so small that H2 writes no pages before their ends.
  private void insert(List<Row> rows) throws IOException {
    int from = 0;
    long bytes = 0;
    for (int i = 0; i < rows.size(); i++) {
      bytes += rows.get(i).size();
      if (bytes >= TRANSACTION_BYTES || i - from == TRANSACTION_ROWS || i == rows.size() - 1) {
        List<Row> batch = rows.subList(from, i + 1);
        database.transaction(connection -> ChangesTable.insert(connection, batch));
        from = i + 1;
        bytes = 0;
      }
    }
  }

  /// Deletes the rows above a revision, which are left over from an interrupted apply.
  public void deleteAbove(long revision) throws IOException {
    database.transaction(connection -> ChangesTable.deleteAbove(connection, revision));
  }

  /// Deletes rows that are obsolete after a compaction, in one small transaction. If their values
  /// are large, it ends earlier than asked.
  ///
  /// @param after the revision up to which they have been deleted already
  /// @param upTo the revision up to which to delete them now
  public void clean(long after, long upTo) throws IOException {
    database.transaction(
        connection -> {
          long last = ChangesTable.deleteReplaced(connection, after, upTo, TRANSACTION_BYTES);
          MetaTable.write(connection, MetaTable.Name.CLEANED, last);
        });
  }

  /// Writes the state of a backup to empty tables.
  ///
  /// @param revision the newest revision. It is also the lowest that may be read, since a backup
  ///   has no history
  public void fill(List<Row> rows, long revision, SortedMap<Long, Long> leases) throws IOException {
    long lastLeaseId = leases.isEmpty() ? 0 : leases.lastKey();
    insert(rows);
    database.transaction(
        connection -> {
          LeasesTable.putAll(connection, leases);
          MetaTable.write(connection, MetaTable.Name.REVISION, revision);
          MetaTable.write(connection, MetaTable.Name.COMPACTED, revision);
          MetaTable.write(connection, MetaTable.Name.CLEANED, revision);
          MetaTable.write(connection, MetaTable.Name.LEASE, lastLeaseId);
        });
  }

  /// Lets H2 use the space of a few sparsely filled pages again.
  public void reclaim() throws IOException {
    database.reclaim();
  }

  /// Forces all applied changes to the disk.
  public void checkpoint() throws IOException {
    database.checkpoint();
  }

  /// Rewrites the file without gaps. After a failure the old file stays in use.
  public void defragment() throws IOException {
    database.defragment(
        (source, target) -> {
          ChangesTable.copy(source, target, TRANSACTION_ROWS);
          MetaTable.copy(source, target);
          LeasesTable.putAll(target, LeasesTable.read(source));
        });
  }

  public long bytesOnDisk() throws IOException {
    return Files.size(file(directory));
  }

  /// Closes the file after H2 has written all changes to it.
  @Override
  public void close() throws IOException {
    database.close();
  }

  /// Closes the file without writing to it, as a crash would.
  public void abandon() throws IOException {
    database.abandon();
  }
}
