package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the sessions of servers that have stalled while they hold a lock of the store, and finds
/// other sessions that block it. Thread-safe.
///
/// `idle_in_transaction_session_timeout` is not enough: its timer stops at the first message of a
/// statement, so the database waits without limit for the rest. Ending a session rolls back its
/// transaction, which its server reports as a failed commit.
final class LockWatchdog {
  static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(LockWatchdog.class);
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /// Whether the session `a` changes this store's tables, or waits to. Backups only read them.
  private static final String IS_WRITER =
      """
      a.application_name = ? AND a.datname = current_database() AND EXISTS (
        SELECT FROM pg_locks l WHERE l.pid = a.pid AND (l.mode <> 'AccessShareLock' OR NOT l.granted)
          AND l.relation IN (to_regclass('binnacle_state'), to_regclass('binnacle_entries'),
                             to_regclass('binnacle_leases'), to_regclass('binnacle_servers')))
      """;

  /// Goes by the session and not by its server's row, because a server that is running can lose a
  /// single connection too. A user may end only its own sessions.
  private static final String END_STALLED =
      """
      SELECT a.pid, coalesce(host(a.client_addr), 'local'), pg_terminate_backend(a.pid)
      FROM pg_stat_activity a
      WHERE a.usename = current_user AND a.wait_event_type = 'Client' AND a.xact_start IS NOT NULL
        AND a.state_change < clock_timestamp() - interval '4 seconds' AND
      """
          + IS_WRITER;

  /// The session at the head of the queue in which a server has waited for a while.
  private static final String FIND_BLOCKER =
      """
      SELECT b.pid, b.application_name
      FROM pg_stat_activity a, unnest(pg_blocking_pids(a.pid)) AS blocking(pid)
        JOIN pg_stat_activity b ON b.pid = blocking.pid
      WHERE a.wait_event_type = 'Lock' AND a.state_change < clock_timestamp() - interval '1 second'
        AND %s
      ORDER BY cardinality(pg_blocking_pids(b.pid)) LIMIT 1
      """
          .formatted(IS_WRITER);

  /// For up to two checks after one statement has timed out, the next has not waited long enough to
  /// be found, although the same session blocks it.
  private static final Duration BLOCKER_MEMORY = INTERVAL.multipliedBy(5);

  private volatile Blocker blocker = new Blocker("", Deadline.after(Duration.ZERO));
  private volatile boolean wasDenied;

  private record Blocker(String description, Deadline expiry) {}

  /// @param session a connection that no lock can block
  void check(Transaction session) throws SQLException {
    try {
      endStalledSessions(session);
      findBlocker(session)
          .ifPresent(found -> blocker = new Blocker(found, Deadline.after(BLOCKER_MEMORY)));
    } catch (SQLException e) {
      // An administrator can revoke access to these views and functions.
      if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
        throw e;
      }
      if (!wasDenied) {
        LOG.atWarn()
            .addKeyValue("cause", e.getMessage())
            .log(
                "cannot end stalled database sessions, so a lost server can block all writes; grant the"
                    + " database user access to pg_stat_activity, pg_locks, pg_blocking_pids and pg_terminate_backend");
      }
      wasDenied = true;
    }
  }

  private static void endStalledSessions(Transaction session) throws SQLException {
    List<String> ended =
        session.list(
            END_STALLED,
            row -> row.getInt(1) + " from " + row.getString(2),
            ConnectionSource.APPLICATION);
    for (String stalled : ended) {
      LOG.atWarn()
          .addKeyValue("session", stalled)
          .log("ended the database session of a server that stalled in a transaction");
    }
  }

  private static Optional<String> findBlocker(Transaction session) throws SQLException {
    return session.first(
        FIND_BLOCKER,
        row ->
            "; blocked by the session with PID %d (%s)".formatted(row.getInt(1), row.getString(2)),
        ConnectionSource.APPLICATION);
  }

  /// Returns what to append to the message of a timeout; empty if no lock explains it.
  String blocker() {
    Blocker last = blocker;
    return last.expiry().passed() ? "" : last.description();
  }
}
