package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageHealth;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the leader: of the servers that keep renewing their row, the one that came first. Rows
/// expire by the clock of the database, so those of the servers need not agree. Thread-safe.
final class LeaderElection {
  static final Duration INTERVAL = Duration.ofMillis(500);

  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  /// How long a row lasts, and so how long a dead leader is waited for.
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);

  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(1);

  private final Database database;
  private volatile @Nullable ServerIdentity self;
  private volatile String failure = "the store is not started";
  private volatile Renewal renewal = new Renewal("", List.of(), Deadline.after(Duration.ZERO));

  /// What the last successful renewal found.
  ///
  /// @param servers their names in the order of arrival
  /// @param expiry counted from before the renewal was sent: a leader that is cut off or frozen
  ///   stops leading before the others see its row expire
  private record Renewal(String cluster, List<String> servers, Deadline expiry) {
    List<String> runningServers() {
      return expiry.passed() ? List.of() : servers;
    }
  }

  LeaderElection(Database database) {
    this.database = database;
  }

  /// @throws StorageException `MEMBER` when another server has the name
  void enter(ServerIdentity identity) throws StorageException {
    self = identity;
    // After a crash, the row of the previous process has not expired yet.
    database.heartbeat(
        Deadline.usual(),
        (transaction, _) ->
            transaction.execute(
                "UPDATE binnacle_servers SET id = ? WHERE name = ? AND starts_with(id, ?)",
                identity.processId(),
                identity.name(),
                identity.directoryId()));
    renew(Deadline.usual());
  }

  /// Stops the server if another process has taken its row, such as one that was started from a
  /// copy of the data directory. Otherwise both would act as the leader.
  void renew() throws StorageException {
    try {
      renew(Deadline.after(TIME_TO_LIVE));
    } catch (StorageException e) {
      if (e.reason() != Code.MEMBER) {
        throw e;
      }
      forgetServers();
      throw database.stop(Code.MEMBER, String.valueOf(e.getMessage()));
    }
  }

  private void forgetServers() {
    renewal = new Renewal(renewal.cluster(), List.of(), Deadline.after(Duration.ZERO));
  }

  private void renew(Deadline deadline) throws StorageException {
    ServerIdentity identity = Objects.requireNonNull(self);
    Deadline expiry = Deadline.after(TIME_TO_LIVE);
    Optional<String> before = leadership().leader();
    try {
      renewal =
          database.heartbeat(
              deadline,
              (transaction, state) ->
                  new Renewal(state.cluster(), renewAndListServers(transaction, identity), expiry));
      failure = "";
    } catch (StorageException e) {
      failure = String.valueOf(e.getMessage());
      throw e;
    }
    Optional<String> leader = leadership().leader();
    if (leader.isPresent() && !leader.equals(before)) {
      LOG.atInfo().addKeyValue("leader", leader.get()).log("the store has a leader");
    }
  }

  private static List<String> renewAndListServers(Transaction transaction, ServerIdentity self)
      throws SQLException, StorageException {
    // Otherwise one server could renew its row while another takes it for expired.
    transaction.execute("LOCK TABLE binnacle_servers IN EXCLUSIVE MODE");
    transaction.execute("DELETE FROM binnacle_servers WHERE expires <= clock_timestamp()");
    int renewed =
        transaction.execute(
            """
            INSERT INTO binnacle_servers AS server (name, id, expires)
            VALUES (?, ?, clock_timestamp() + ? * interval '1 millisecond')
            ON CONFLICT (name) DO UPDATE SET expires = excluded.expires
            WHERE server.id = excluded.id
            """,
            self.name(),
            self.processId(),
            TIME_TO_LIVE.toMillis());
    if (renewed == 0) {
      throw new StorageException(
          Code.MEMBER,
          "another server \"" + self.name() + "\" uses the database; choose another --name");
    }
    return transaction.list(
        "SELECT name FROM binnacle_servers ORDER BY arrival", row -> row.getString(1));
  }

  /// Gives up this server's row, so that no other has to wait until it expires. Must not overlap
  /// with a renewal.
  void leave() {
    ServerIdentity identity = self;
    Renewal last = renewal;
    forgetServers();
    failure = "the store is closed";
    if (identity == null || last.expiry().passed()) {
      return;
    }
    try {
      database.heartbeat(
          Deadline.after(LEAVE_TIMEOUT),
          (transaction, _) ->
              transaction.execute(
                  "DELETE FROM binnacle_servers WHERE name = ? AND id = ?",
                  identity.name(),
                  identity.processId()));
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("cannot delete the row of this server; it expires");
    }
  }

  Leadership leadership() {
    ServerIdentity identity = self;
    Renewal last = renewal;
    List<String> servers = last.runningServers();
    return new Leadership(
        last.cluster(),
        identity == null ? "" : identity.name(),
        servers.stream().findFirst(),
        servers);
  }

  boolean isLeader() {
    return leadership().isLeader();
  }

  /// Renewals are writes, so they show whether the database works.
  StorageHealth health() {
    String reason = failure;
    if (!reason.isEmpty()) {
      return StorageHealth.down(reason);
    }
    return renewal.expiry().passed()
        ? StorageHealth.down("the database does not respond")
        : StorageHealth.serving();
  }
}
