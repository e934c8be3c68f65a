package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Objects;

/// Creates the tables of `schema.sql`, and checks their format.
final class Schema {
  /// The value of `binnacle_state.format`. A release that changes the meaning of the tables raises
  /// it, which stops the servers of earlier releases.
  static final int FORMAT = 1;

  /// The key of the advisory lock under which the tables are created: "binnacle" in ASCII.
  private static final long CREATION_LOCK = 0x62696e6e61636c65L;

  private static final String RESTORE_MARKER = "binnacle_restoring";

  private Schema() {}

  /// Creates the tables if there are none, and returns the ID of the store in them.
  ///
  /// @throws SpiException when the tables have another format
  static String prepare(Transaction transaction) throws SQLException, SpiException {
    // Servers may start at the same time.
    transaction.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
    transaction.execute("SELECT pg_advisory_xact_lock(?)", CREATION_LOCK);
    if (!exists(transaction, "binnacle_state")) {
      transaction.execute(script());
    }
    long format = transaction.number("SELECT format FROM binnacle_state");
    if (format != FORMAT) {
      throw SpiException.misconfigured("storage.postgres.url: " + unsupported(format));
    }
    return transaction
        .first("SELECT cluster FROM binnacle_state", row -> row.getString(1))
        .orElseThrow();
  }

  /// Keeps servers away from empty tables until [#finishRestore], so that none creates a cluster
  /// there if the restore is interrupted.
  static void beginRestore(Transaction transaction) throws SQLException {
    transaction.execute("CREATE TABLE IF NOT EXISTS " + RESTORE_MARKER + " ()");
  }

  static int finishRestore(Transaction transaction) throws SQLException {
    return transaction.execute("DROP TABLE IF EXISTS " + RESTORE_MARKER);
  }

  static boolean isRestoring(Transaction transaction) throws SQLException {
    return exists(transaction, RESTORE_MARKER);
  }

  static void requireNotRestoring(Transaction transaction) throws SQLException, SpiException {
    if (isRestoring(transaction)) {
      throw SpiException.misconfigured(
          "storage.postgres.url: a restore into the database has not finished; run that command"
              + " again, or to start an empty cluster, drop the table "
              + RESTORE_MARKER);
    }
  }

  private static boolean exists(Transaction transaction, String table) throws SQLException {
    String query =
        "SELECT count(*) FROM pg_tables WHERE schemaname = current_schema() AND tablename = ?";
    return transaction.number(query, table) > 0;
  }

  static String unsupported(long format) {
    return "the tables have the format %d, but this plugin supports only format %d; upgrade it"
        .formatted(format, FORMAT);
  }

  private static String script() {
    try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream("schema.sql"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
