package io.binnacle.examples.postgres;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.StoreHash;
import io.binnacle.spi.value.Bytes;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/// Compaction, snapshots and status. Thread-safe, but only one thread may call [#compactOld].
final class PostgresMaintenance implements Maintenance {
  /// The time for work that reads or writes the whole store.
  private static final Duration LONG = Duration.ofHours(1);

  private final Database database;
  private final Path directory;
  private final BooleanSupplier isLeader;

  /// The newest revision at the last call of [#compactOld].
  private long revisionBefore;

  /// @param directory where this server keeps its id
  PostgresMaintenance(Database database, Path directory, BooleanSupplier isLeader) {
    this.database = database;
    this.directory = directory;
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
  public long snapshot(OutputStream out) throws StorageException {
    return database.read(
        Deadline.after(LONG),
        (transaction, state) -> {
          Snapshots.write(transaction, state, out);
          return state.revision();
        });
  }

  @Override
  public void restore(InputStream in, long revisionBump) throws StorageException {
    // The store is not started, and may never be closed.
    try (database) {
      database.open();
      database.write(
          Deadline.after(LONG),
          (transaction, state) -> {
            String servers = "SELECT count(*) FROM binnacle_servers WHERE expires > now()";
            if (state.revision() > 1 || transaction.number(servers) > 0) {
              throw new StorageException(
                  Code.UNSUPPORTED, "the database holds a store; name a database without one");
            }
            Snapshots.restore(transaction, in, revisionBump);
            return true;
          });
      ServerIdentity.loadId(directory);
    } catch (StorageException e) {
      throw e;
    } catch (SpiException e) {
      throw new StorageException(Code.NO_LEADER, String.valueOf(e.getMessage()), e);
    }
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
          MessageDigest digest = Snapshots.sha256();
          new EntriesTable(transaction)
              .visitAll(state.readable(OptionalLong.of(revision)), entry -> add(entry, digest));
          return new StoreHash(revision, state.compacted(), Bytes.wrap(digest.digest()));
        });
  }

  private static void add(Entry entry, MessageDigest digest) {
    for (Bytes bytes : List.of(entry.key(), entry.value())) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).array());
      digest.update(bytes.unsafeArray());
    }
    digest.update(
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(entry.createRevision())
            .putLong(entry.modRevision())
            .putLong(entry.version())
            .array());
  }

  @Override
  public void quota(long bytes) throws StorageException {
    database.write(
        Deadline.usual(),
        (transaction, _) -> transaction.execute("UPDATE binnacle_state SET quota = ?", bytes));
  }
}
