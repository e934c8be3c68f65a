package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/// Compaction, snapshots and status. Thread-safe, but only one thread may call [#compactOld].
final class PostgresMaintenance implements Maintenance, Maintenance.RevisionRepair {
  /// The time for work that reads or writes the whole store.
  private static final Duration LONG = Duration.ofHours(1);

  private final Database database;
  private final StoreDirectory directory;
  private final RollbackDetector rollbacks;
  private final BooleanSupplier isLeader;

  /// The newest revision at the last call of [#compactOld].
  private long revisionBefore;

  PostgresMaintenance(
      Database database,
      StoreDirectory directory,
      RollbackDetector rollbacks,
      BooleanSupplier isLeader) {
    this.database = database;
    this.directory = directory;
    this.rollbacks = rollbacks;
    this.isLeader = isLeader;
  }

  /// Leaves the rows for a while: watches of other servers are always a moment behind.
  @Override
  public void compact(long revision) throws StorageException {
    database.write(
        Deadline.usual(),
        (transaction, state) -> {
          state.requireReached(revision);
          return transaction.execute(
              "UPDATE binnacle_state SET compacted = greatest(compacted, ?)", revision);
        });
  }

  /// On the leader, drops the history that existed at the last call.
  void compactOld() throws StorageException {
    long old = revisionBefore;
    revisionBefore = state().revision();
    if (old > 0 && isLeader.getAsBoolean()) {
      compact(old);
      purge(old);
    }
  }

  /// Deletes the rows below a compacted revision. Commits do not wait for the deletion.
  private void purge(long revision) throws StorageException {
    database.write(
        Deadline.usual(),
        (transaction, _) ->
            transaction.execute(
                "UPDATE binnacle_state SET purged = greatest(purged, ?)", revision));
    database.update(
        Deadline.after(LONG),
        (transaction, _) -> new EntriesTable(transaction).deleteHistory(revision));
  }

  @Override
  public long compactedRevision() throws StorageException {
    return state().compacted();
  }

  private State state() throws StorageException {
    return database.read(Deadline.usual(), (_, state) -> state);
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    return database.read(
        Deadline.after(LONG),
        (transaction, state) -> {
          Snapshots.write(transaction, state, sink);
          return state.revision();
        });
  }

  /// One transaction. If the database already has the entries that it would write, it only raises
  /// the revision, so that a command that was interrupted after the commit can be repeated.
  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    offline(
        () -> {
          boolean hasMarked = database.open(directory, PostgresMaintenance::markIfEmpty);
          try {
            String storeId =
                database.write(
                    Deadline.after(LONG),
                    (transaction, state) -> {
                      fill(transaction, state, source, revisionBump);
                      return state.cluster();
                    });
            directory.recordStore(storeId);
            return storeId;
          } catch (StorageException e) {
            // A damaged snapshot leaves an empty store.
            if (hasMarked && e.reason() == Code.CORRUPT) {
              database.administer(Deadline.usual(), Schema::finishRestore);
            }
            throw e;
          }
        });
  }

  /// Returns whether it has marked the tables as being restored.
  private static boolean markIfEmpty(Transaction transaction, State state) throws SQLException {
    if (hasServers(transaction)
        || !isEmpty(transaction, state)
        || Schema.isRestoring(transaction)) {
      return false;
    }
    Schema.beginRestore(transaction);
    return true;
  }

  private static void fill(
      Transaction transaction, State state, SnapshotSource source, long revisionBump)
      throws SQLException, StorageException {
    if (hasServers(transaction)) {
      throw occupied("that a running server uses");
    }
    if (isEmpty(transaction, state)) {
      Snapshots.restore(transaction, source, revisionBump);
    } else {
      long restored =
          Snapshots.restoredRevision(transaction, state, source)
              .orElseThrow(() -> occupied("with other data"));
      setRevision(transaction, Math.max(state.revision(), restored + revisionBump));
    }
    Schema.finishRestore(transaction);
  }

  private static void setRevision(Transaction transaction, long revision) throws SQLException {
    transaction.execute(
        "UPDATE binnacle_state SET (revision, compacted, purged) = (?, ?, ?)",
        revision,
        revision,
        revision);
  }

  private static boolean hasServers(Transaction transaction) throws SQLException {
    return transaction.number("SELECT count(*) FROM binnacle_servers WHERE expires > now()") > 0;
  }

  private static boolean isEmpty(Transaction transaction, State state) throws SQLException {
    return state.revision() == 1 && PostgresLeases.list(transaction).isEmpty();
  }

  @Override
  public long bumpRevision(long revisionBump) throws StorageException {
    return offline(
        () -> {
          long seen = database.open(directory, (_, state) -> rollbacks.highest(state));
          return database.write(
              Deadline.usual(),
              (transaction, state) -> {
                if (hasServers(transaction)) {
                  throw new StorageException(
                      Code.MEMBER,
                      "servers use the database; stop them first. A server that has exited is"
                          + " listed for five more seconds");
                }
                long revision = Math.max(seen, state.revision()) + revisionBump;
                setRevision(transaction, revision);
                return revision;
              });
        });
  }

  @FunctionalInterface
  private interface OfflineWork<T> {
    T run() throws SpiException;
  }

  /// Runs work that opens the database while the store is not started, and may never be closed.
  private <T> T offline(OfflineWork<T> work) throws StorageException {
    try (database) {
      return work.run();
    } catch (StorageException e) {
      throw e;
    } catch (SpiException e) {
      throw new StorageException(Code.NO_LEADER, String.valueOf(e.getMessage()), e);
    }
  }

  private static StorageException occupied(String how) {
    return new StorageException(
        Code.UNSUPPORTED,
        "the database contains a store "
            + how
            + "; specify an empty database or schema in storage.postgres.url");
  }

  @Override
  public Optional<RevisionRepair> revisionRepair() {
    return Optional.of(this);
  }

  @Override
  public StorageStatus status() throws StorageException {
    return database.read(
        Deadline.usual(),
        (transaction, state) ->
            new StorageStatus(
                state.revision(),
                state.compacted(),
                state.keys(),
                transaction.number("SELECT pg_total_relation_size('binnacle_entries')"),
                state.bytes(),
                state.quota(),
                database.syncTime(),
                database.writeTime()));
  }

  /// Not `VACUUM FULL`, which would free more, but stop all servers meanwhile.
  @Override
  public void defragment() throws StorageException {
    purge(compactedRevision());
    database.executeAlone(Deadline.after(LONG), "VACUUM binnacle_entries");
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    return database.read(
        Deadline.after(LONG),
        (transaction, state) -> {
          EntryDigest digest = new EntryDigest();
          new EntriesTable(transaction)
              .visitAll(state.readable(OptionalLong.of(revision)), digest::add);
          return new StoreHash(revision, state.compacted(), digest.finish());
        });
  }

  @Override
  public void quota(long bytes) throws StorageException {
    database.write(
        Deadline.usual(),
        (transaction, _) -> transaction.execute("UPDATE binnacle_state SET quota = ?", bytes));
  }
}
