package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks for conditions in the database that slow down the store or would stop it. Thread-safe.
final class DatabaseChecks {
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseChecks.class);

  /// Each commit leaves a version of the state's row, which every request has to skip until no
  /// snapshot needs it. So many take some milliseconds.
  private static final int OLD_SNAPSHOT_TRANSACTIONS = 10_000;

  /// Counts transactions, because the times of other users' sessions are hidden. A transaction that
  /// has written, in any database, also holds back the snapshots of all others, so it comes first.
  private static final String OLDEST_SNAPSHOT =
      """
      SELECT age, holder FROM (
        SELECT age(backend_xid), 0, format('the session with PID %s (%s)', pid, application_name)
          FROM pg_stat_activity WHERE usesysid IS NOT NULL
        UNION ALL
        SELECT age(transaction), 0, format('the prepared transaction %s', gid) FROM pg_prepared_xacts
        UNION ALL
        SELECT age(xmin), 1, format('the replication slot %s', slot_name) FROM pg_replication_slots
        UNION ALL
        SELECT age(backend_xmin), 1, format('the session with PID %s (%s)', pid, application_name)
          FROM pg_stat_activity
          WHERE usesysid IS NOT NULL AND coalesce(datname = current_database(), true)
      ) AS snapshots(age, rank, holder)
      WHERE age >= ? ORDER BY age DESC, rank LIMIT 1
      """;

  private static final String ADD_REPLICA_IDENTITY =
      "ALTER TABLE binnacle_state REPLICA IDENTITY FULL";

  private final Database database;
  private volatile List<StorageProblem> problems = List.of();

  DatabaseChecks(Database database) {
    this.database = database;
  }

  List<StorageProblem> problems() {
    return problems;
  }

  /// Keeps the last result if the checks cannot run, which must not stop a server.
  void run() {
    try {
      Optional<StorageProblem> identity = addReplicaIdentity();
      Optional<StorageProblem> snapshot =
          database.administer(Deadline.usual(), DatabaseChecks::oldSnapshot);
      problems = Stream.concat(identity.stream(), snapshot.stream()).toList();
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("cannot check the database");
    }
  }

  private static Optional<StorageProblem> oldSnapshot(Transaction transaction) throws SQLException {
    return transaction.first(
        OLDEST_SNAPSHOT,
        row ->
            StorageProblem.warning(
                "old-snapshot",
                "in PostgreSQL, %s has kept a snapshot for %d transactions, which slows every request"
                    .formatted(row.getString(2), row.getInt(1)),
                "let it finish or end it, so that PostgreSQL can remove old row versions"),
        OLD_SNAPSHOT_TRANSACTIONS);
  }

  /// Release 0.3.0 created the state's table without a replica identity.
  private Optional<StorageProblem> addReplicaIdentity() throws StorageException {
    String query =
        "SELECT count(*) FROM pg_class WHERE oid = 'binnacle_state'::regclass AND relreplident = 'f'";
    if (database.administer(Deadline.usual(), transaction -> transaction.number(query)) > 0) {
      return Optional.empty();
    }
    try {
      database.administer(
          Deadline.usual(),
          transaction -> {
            // All servers queue behind this statement, which would wait for a dump to end.
            transaction.execute("SET LOCAL lock_timeout = '200ms'");
            return transaction.execute(ADD_REPLICA_IDENTITY);
          });
      return Optional.empty();
    } catch (StorageException e) {
      return Optional.of(
          StorageProblem.warning(
              "replica-identity",
              "a logical publication would stop all writes, because binnacle_state cannot be given"
                  + " a replica identity: "
                  + e.getMessage(),
              "if this lasts, run \"" + ADD_REPLICA_IDENTITY + "\" as the table's owner"));
    }
  }
}
