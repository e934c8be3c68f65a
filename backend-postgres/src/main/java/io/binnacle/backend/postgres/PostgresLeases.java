package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/// Leases, which run by the clock of the database. Any server renews them; the leader deletes those
/// that have expired. Thread-safe, but only one thread may call [#expire].
final class PostgresLeases implements Leases {
  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final String RESTART =
      "UPDATE binnacle_leases"
          + " SET expires = clock_timestamp() + ttl_millis * interval '1 millisecond'";
  private static final String COLUMNS =
      "id, ttl_millis, (extract(epoch FROM expires - clock_timestamp()) * 1000)::bigint";

  private final Database database;
  private final NewestRevision newest;
  private final BooleanSupplier isLeader;
  private boolean expiredLastTime;

  PostgresLeases(Database database, NewestRevision newest, BooleanSupplier isLeader) {
    this.newest = newest;
    this.database = database;
    this.isLeader = isLeader;
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    long millis = Math.max(SHORTEST.toMillis(), ttl.plusNanos(999_999).toMillis());
    return database.write(
        Deadline.usual(),
        (transaction, _) -> {
          long id =
              transaction.number(
                  "UPDATE binnacle_state SET last_lease = last_lease + 1 RETURNING last_lease");
          insert(transaction, id, millis);
          return find(transaction, id);
        });
  }

  static void insert(Transaction transaction, long id, long ttlMillis) throws SQLException {
    transaction.execute(
        "INSERT INTO binnacle_leases"
            + " VALUES (?, ?, clock_timestamp() + ? * interval '1 millisecond')",
        id,
        ttlMillis,
        ttlMillis);
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    return database.update(
        Deadline.usual(),
        (transaction, _) -> {
          transaction.execute(RESTART + " WHERE id = ?", id);
          return find(transaction, id);
        });
  }

  @Override
  public void revoke(long id) throws StorageException {
    if (!end("DELETE FROM binnacle_leases WHERE id = ?", id)) {
      throw notFound(id);
    }
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    return database.read(Deadline.usual(), (transaction, _) -> find(transaction, id));
  }

  @Override
  public List<Lease> list() throws StorageException {
    return database.read(Deadline.usual(), (transaction, _) -> list(transaction));
  }

  static List<Lease> list(Transaction transaction) throws SQLException {
    return transaction.list(
        "SELECT " + COLUMNS + " FROM binnacle_leases ORDER BY id", PostgresLeases::lease);
  }

  /// @throws StorageException when there is no such lease
  static Lease find(Transaction transaction, long id) throws SQLException, StorageException {
    return transaction
        .first(
            "SELECT " + COLUMNS + " FROM binnacle_leases WHERE id = ?", PostgresLeases::lease, id)
        .orElseThrow(() -> notFound(id));
  }

  /// Ends the expired leases, if this server leads.
  void expire() throws StorageException {
    boolean continues = expiredLastTime;
    expiredLastTime = false;
    if (!isLeader.getAsBoolean()) {
      return;
    }
    if (!continues) {
      // The database or all servers may have been away, so that nobody could renew a lease.
      database.write(Deadline.usual(), (transaction, _) -> transaction.execute(RESTART));
    }
    String expired = " FROM binnacle_leases WHERE expires <= clock_timestamp()";
    for (long id :
        database.read(
            Deadline.usual(),
            (transaction, _) -> transaction.list("SELECT id" + expired, row -> row.getLong(1)))) {
      // It may have been renewed since.
      end("DELETE" + expired + " AND id = ?", id);
    }
    expiredLastTime = true;
  }

  /// Deletes the keys of a lease if the statement deletes the lease; returns whether it did.
  private boolean end(String deletion, long id) throws StorageException {
    OptionalLong revision =
        database.write(
            Deadline.usual(),
            (transaction, state) -> {
              if (transaction.execute(deletion, id) == 0) {
                return OptionalLong.empty();
              }
              EntriesTable entries = new EntriesTable(transaction);
              List<Change.Delete> keys =
                  entries.keysOfLease(id).stream().map(Change.Delete::new).toList();
              return OptionalLong.of(entries.apply(state, keys).revision());
            });
    revision.ifPresent(newest::advanceTo);
    return revision.isPresent();
  }

  private static Lease lease(ResultSet row) throws SQLException {
    long ttl = row.getLong(2);
    long remaining = Math.clamp(row.getLong(3), 0, ttl);
    return new Lease(row.getLong(1), Duration.ofMillis(ttl), Duration.ofMillis(remaining));
  }

  private static StorageException notFound(long id) {
    return new StorageException(Code.LEASE_NOT_FOUND, "there is no lease " + id);
  }
}
