package io.binnacle.backend.h2.sql;

import io.binnacle.backend.h2.log.DamagedFileException;
import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.log.Journal;
import io.binnacle.backend.h2.log.Row;
import io.binnacle.backend.h2.log.StoreMutation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.h2.Driver;
import org.h2.api.ErrorCode;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;

/// The H2 database of the store, in one file. It contains a row for each change of a key, except
/// those that a compaction made obsolete, and the leases.
///
/// Thread-safe: all calls run one after the other on a dedicated platform thread. That thread is
/// never interrupted, since an interrupt closes the channel that H2 reads through.
///
/// Writes are not durable until [#checkpoint] returns; the journal contains the writes that a crash
/// loses. After a crash, the file has the state between two transactions: H2's background thread,
/// which would write pages of an unfinished transaction, is disabled, and transactions are small.
/// So the store does not depend on how H2 recovers an interrupted transaction.
public final class Tables implements AutoCloseable {
  private static final long FORMAT = 1;
  private static final String NAME = "tables";

  /// The new file of a defragmentation.
  private static final String FRESH = "tables-fresh";

  private static final String SUFFIX = ".mv.db";

  /// Pages are rewritten when less than this percentage of the file is in use.
  private static final int MIN_FILL_RATE = 50;

  /// About how many bytes are rewritten at a time.
  private static final int REWRITE_BYTES = 2 << 20;

  /// The maximum size of a transaction. It is far below the size at which H2 writes pages of an
  /// unfinished transaction.
  private static final long TRANSACTION_BYTES = 1 << 20;

  private static final int TRANSACTION_ROWS = 500;

  /// How long H2 keeps obsolete pages before it reuses their space. This can be short, since every
  /// write is synchronous; H2's default of 45 seconds is for writes that may reach the disk in
  /// another order.
  private static final int RETENTION_MILLIS = 2000;

  /// How long H2 delays its own small writes after it has opened a file, so that it does not change
  /// a damaged one.
  private static final int WRITE_DELAY_MILLIS = 3_600_000;

  private final Path directory;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("h2-tables").factory());
  private Connection connection;

  /// Whether the file is closed: by a defragmentation that replaces it, or by H2 after a failed
  /// write. The next call opens it again. Used only by the tables' thread.
  private boolean mustReopen;

  /// Whether H2 writes changed pages at the end of each transaction. Used only by the tables'
  /// thread.
  private boolean writesPages;

  /// Whether the last apply has not finished. If it failed, it may have left rows behind. Used by
  /// the thread that applies.
  private boolean applyUnfinished;

  private Tables(Path directory) throws IOException {
    this.directory = directory;
    boolean mayCreate = !Files.exists(file());
    try {
      connection = run(() -> connect(directory, NAME, mayCreate));
    } catch (IOException e) {
      thread.shutdown();
      throw e;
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

  /// A row and the one that it replaced.
  public record RowWithPrevious(Row row, Optional<Row> previous) {}

  /// Visits all rows, including damaged ones.
  public interface RowVisitor {
    void visitRow(Row row);

    /// Called for a damaged row of a revision.
    void visitDamage(long revision, String damage);
  }

  /// Opens the database, or creates it in an empty directory.
  ///
  /// @throws DamagedFileException when the file is damaged
  public static Tables open(Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.deleteIfExists(directory.resolve(FRESH + SUFFIX));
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
    return directory.resolve(NAME + SUFFIX);
  }

  public Metadata metadata() throws IOException {
    return call(
        () -> {
          Map<MetaTable.Name, Long> metadata = MetaTable.read(connection);
          return new Metadata(
              metadata.getOrDefault(MetaTable.Name.FRAME, 0L),
              metadata.getOrDefault(MetaTable.Name.REVISION, 1L),
              metadata.getOrDefault(MetaTable.Name.COMPACTED, 0L),
              metadata.getOrDefault(MetaTable.Name.CLEANED, 0L),
              metadata.getOrDefault(MetaTable.Name.QUOTA, 0L),
              metadata.getOrDefault(MetaTable.Name.LEASE, 0L));
        });
  }

  public SortedMap<Long, Long> leases() throws IOException {
    return call(() -> LeasesTable.read(connection));
  }

  /// Visits every row in the order of revisions, on the tables' thread; fails at the first damaged
  /// row.
  public void visitRows(Consumer<Row> visitor) throws IOException {
    call(
        () -> {
          ChangesTable.visitRows(connection, visitor);
          return true;
        });
  }

  /// Visits every row in the order of revisions, including damaged rows, on the tables' thread.
  public void visitRowsAndDamage(RowVisitor visitor) throws IOException {
    call(
        () -> {
          ChangesTable.visitRowsAndDamage(connection, visitor);
          return true;
        });
  }

  /// Returns the rows with revisions above `after` up to `upTo` in order, each with the one it
  /// replaced.
  public List<RowWithPrevious> rowsBetween(long after, long upTo) throws IOException {
    return call(() -> ChangesTable.rowsBetween(connection, after, upTo));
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
    transaction(
        () -> {
          for (StoreMutation mutation : others) {
            applyMutation(mutation);
          }
          if (!rows.isEmpty()) {
            MetaTable.write(connection, MetaTable.Name.REVISION, rows.getLast().revision());
          }
          MetaTable.write(connection, MetaTable.Name.FRAME, frames.getLast().number());
          return true;
        });
    applyUnfinished = false;
  }

  private void applyMutation(StoreMutation mutation) throws SQLException {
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
        transaction(
            () -> {
              ChangesTable.insert(connection, batch);
              return true;
            });
        from = i + 1;
        bytes = 0;
      }
    }
  }

  /// Deletes the rows above a revision, which are left over from an interrupted apply.
  public void deleteAbove(long revision) throws IOException {
    transaction(
        () -> {
          ChangesTable.deleteAbove(connection, revision);
          return true;
        });
  }

  /// Deletes rows that are obsolete after a compaction, in one small transaction. If their values
  /// are large, it ends earlier than asked.
  ///
  /// @param after the revision up to which they have been deleted already
  /// @param upTo the revision up to which to delete them now
  public void clean(long after, long upTo) throws IOException {
    transaction(
        () -> {
          long last = ChangesTable.deleteReplaced(connection, after, upTo, TRANSACTION_BYTES);
          MetaTable.write(connection, MetaTable.Name.CLEANED, last);
          return true;
        });
  }

  /// Writes the state of a backup to empty tables.
  ///
  /// @param revision the newest revision. It is also the lowest that may be read, since a backup
  ///   has no history
  public void fill(List<Row> rows, long revision, SortedMap<Long, Long> leases) throws IOException {
    long lastLeaseId = leases.isEmpty() ? 0 : leases.lastKey();
    insert(rows);
    transaction(
        () -> {
          for (Map.Entry<Long, Long> lease : leases.entrySet()) {
            LeasesTable.put(connection, lease.getKey(), lease.getValue());
          }
          MetaTable.write(connection, MetaTable.Name.REVISION, revision);
          MetaTable.write(connection, MetaTable.Name.COMPACTED, revision);
          MetaTable.write(connection, MetaTable.Name.CLEANED, revision);
          MetaTable.write(connection, MetaTable.Name.LEASE, lastLeaseId);
          return true;
        });
  }

  /// Moves the contents of a few sparsely filled pages together, so that H2 can use their space
  /// again.
  public void reclaim() throws IOException {
    call(() -> MvStoreAccess.of(connection).compact(MIN_FILL_RATE, REWRITE_BYTES));
  }

  /// Forces all applied changes to the disk. H2 writes the pages, and this method forces the file,
  /// so that durability does not depend on H2's settings. It does so through H2's own channel: to
  /// close another channel of the same file would give up the process's lock on it.
  public void checkpoint() throws IOException {
    call(
        () -> {
          execute(connection, "CHECKPOINT SYNC");
          MvStoreAccess.of(connection).getFileStore().sync();
          return true;
        });
  }

  /// Rewrites the file without gaps. The new file replaces the old one when it is complete; after a
  /// failure the old one stays in use.
  public void defragment() throws IOException {
    call(
        () -> {
          Path fresh = directory.resolve(FRESH + SUFFIX);
          Files.deleteIfExists(fresh);
          try {
            copyToFreshFile();
            force(fresh);
            execute(connection, "CHECKPOINT SYNC");
            mustReopen = true;
            execute(connection, "SHUTDOWN");
            Files.move(fresh, file(), StandardCopyOption.ATOMIC_MOVE);
          } finally {
            Files.deleteIfExists(fresh);
          }
          reopen();
          return true;
        });
  }

  private void copyToFreshFile() throws SQLException, DamagedFileException {
    boolean mayCreate = true;
    try (Connection target = connect(directory, FRESH, mayCreate)) {
      try {
        ChangesTable.copy(connection, target, TRANSACTION_ROWS);
        MetaTable.copy(connection, target);
        LeasesTable.copy(connection, target);
        execute(target, "SHUTDOWN");
      } catch (SQLException | RuntimeException e) {
        closeAtOnce(target, e);
        throw e;
      }
    }
  }

  private void reopen() throws SQLException, IOException {
    Journal.forceDirectory(directory);
    boolean mayCreate = false;
    connection = connect(directory, NAME, mayCreate);
    writesPages = false;
    mustReopen = false;
  }

  public long bytesOnDisk() throws IOException {
    return Files.size(file());
  }

  /// Closes the file after H2 has written all changes to it.
  @Override
  public void close() throws IOException {
    shutDown("SHUTDOWN");
  }

  /// Closes the file without writing to it, as a crash would.
  public void abandon() throws IOException {
    shutDown("SHUTDOWN IMMEDIATELY");
  }

  private void shutDown(String statement) throws IOException {
    try {
      run(
          () -> {
            if (!connection.isClosed()) {
              execute(connection, statement);
            }
            return true;
          });
    } finally {
      thread.shutdown();
    }
  }

  private Path file() {
    return file(directory);
  }

  /// Ends the delay that [#WRITE_DELAY_MILLIS] describes, before the first change.
  private void endWriteDelay() throws SQLException {
    if (!writesPages) {
      execute(connection, "SET WRITE_DELAY 0");
      writesPages = true;
    }
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /// @param mayCreate whether to create the database if it does not exist
  private static Connection connect(Path directory, String name, boolean mayCreate)
      throws SQLException, DamagedFileException {
    OrderedFilePath.register();
    String url =
        "jdbc:h2:"
            + OrderedFilePath.SCHEME
            + ":"
            + directory.resolve(name).toAbsolutePath()
            + ";FILE_LOCK=FS;DB_CLOSE_ON_EXIT=FALSE;DB_CLOSE_DELAY=-1;TRACE_LEVEL_FILE=0"
            + ";WRITE_DELAY="
            + WRITE_DELAY_MILLIS
            + ";RETENTION_TIME="
            + RETENTION_MILLIS
            // Reads rows one by one. Otherwise H2 would first copy them all, to the heap or to a
            // temporary file.
            + ";LAZY_QUERY_EXECUTION=TRUE"
            + (mayCreate ? "" : ";IFEXISTS=TRUE");
    Connection connection = new Driver().connect(url, new Properties());
    try {
      prepare(connection, directory);
      return connection;
    } catch (SQLException | DamagedFileException | RuntimeException e) {
      closeAtOnce(connection, e);
      throw e;
    }
  }

  private static void prepare(Connection connection, Path directory)
      throws SQLException, DamagedFileException {
    connection.setAutoCommit(true);
    execute(connection, ChangesTable.CREATE);
    execute(connection, MetaTable.CREATE);
    execute(connection, LeasesTable.CREATE);
    Long format = MetaTable.read(connection).get(MetaTable.Name.FORMAT);
    if (format == null) {
      MetaTable.write(connection, MetaTable.Name.FORMAT, FORMAT);
    } else if (format != FORMAT) {
      throw new DamagedFileException(
          file(directory), "its format has version " + format + ", supported is " + FORMAT);
    }
  }

  /// Closes a database after a failure, without writing to it. H2 would keep it open when only the
  /// connection is closed.
  private static void closeAtOnce(Connection connection, Exception failure) {
    try {
      if (!connection.isClosed()) {
        execute(connection, "SHUTDOWN IMMEDIATELY");
      }
    } catch (SQLException e) {
      if (e.getErrorCode() != ErrorCode.DATABASE_IS_CLOSED) {
        failure.addSuppressed(e);
      }
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private interface Work<T> {
    T run() throws SQLException, IOException, ChangesTable.DamagedRowException;
  }

  private void transaction(Work<Boolean> work) throws IOException {
    call(
        () -> {
          endWriteDelay();
          connection.setAutoCommit(false);
          try {
            work.run();
            connection.commit();
            connection.setAutoCommit(true);
          } catch (SQLException | RuntimeException e) {
            rollBack(e);
            throw e;
          }
          return true;
        });
  }

  private void rollBack(Exception failure) {
    try {
      connection.rollback();
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      closeAtOnce(connection, failure);
      mustReopen = true;
    }
  }

  private <T> T call(Work<T> work) throws IOException {
    return run(
        () -> {
          if (mustReopen) {
            reopen();
          }
          try {
            return work.run();
          } catch (SQLException | IOException | RuntimeException e) {
            if (!isOpen()) {
              closeAtOnce(connection, e);
              mustReopen = true;
            }
            throw e;
          }
        });
  }

  /// Returns whether H2 still uses the file. After a failed write, it closes the file for good.
  private boolean isOpen() {
    try {
      return !connection.isClosed() && !MvStoreAccess.of(connection).isClosed();
    } catch (SQLException e) {
      return false;
    }
  }

  private <T> T run(Work<T> work) throws IOException {
    try {
      return waitFor(thread.submit(() -> translateErrors(work)));
    } catch (ExecutionException e) {
      rethrowError(e);
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IOException(file() + ": " + e.getCause(), e);
    }
  }

  /// Throws the [Error] that H2 wrapped, if there is one. After an error, such as a lack of memory,
  /// H2 has closed the database for good, so a retry could never succeed.
  private static void rethrowError(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof Error error) {
        throw error;
      }
    }
  }

  private <T> T translateErrors(Work<T> work) throws IOException {
    try {
      return work.run();
    } catch (ChangesTable.DamagedRowException e) {
      throw new DamagedFileException(file(), String.valueOf(e.getMessage()), e);
    } catch (SQLException e) {
      Optional<Throwable> failedWrite = failedWrite(e);
      if (failedWrite.isPresent()) {
        throw new IOException(
            "cannot write to " + file() + ": " + failedWrite.get().getMessage(), e);
      }
      throw reportsDamage(e)
          ? new DamagedFileException(file(), String.valueOf(e.getMessage()), e)
          : new IOException(file() + ": " + e.getMessage(), e);
    }
  }

  /// Returns whether H2 reports a damaged file.
  private static boolean reportsDamage(SQLException e) {
    return switch (e.getErrorCode()) {
      case ErrorCode.FILE_CORRUPTED_1,
          ErrorCode.FILE_VERSION_ERROR_1,
          ErrorCode.GENERAL_ERROR_1,
          ErrorCode.TABLE_OR_VIEW_NOT_FOUND_1 ->
          true;
      default -> false;
    };
  }

  /// Returns why H2 could not write, if that is what failed. For such an error, H2 has the same
  /// code as for a damaged file.
  private static Optional<Throwable> failedWrite(SQLException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MVStoreException storeFailure
          && storeFailure.getErrorCode() == DataUtils.ERROR_WRITING_FAILED) {
        return Optional.of(cause.getCause() == null ? cause : cause.getCause());
      }
    }
    return Optional.empty();
  }

  /// Waits for the work even if the caller is interrupted, since the work continues anyway.
  /// Restores the interrupt afterwards.
  private static <T> T waitFor(Future<T> future) throws ExecutionException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return future.get();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
