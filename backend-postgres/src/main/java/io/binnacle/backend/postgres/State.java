package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;

/// The row of `binnacle_state`.
record State(
    int format,
    String cluster,
    long revision,
    long compacted,
    long purged,
    long keys,
    long bytes,
    long quota) {

  /// @param lock empty, or a locking clause
  static State read(Transaction transaction, String lock) throws SQLException {
    return transaction.first("SELECT * FROM binnacle_state" + lock, State::of).orElseThrow();
  }

  private static State of(ResultSet row) throws SQLException {
    return new State(
        row.getInt("format"),
        row.getString("cluster"),
        row.getLong("revision"),
        row.getLong("compacted"),
        row.getLong("purged"),
        row.getLong("keys"),
        row.getLong("bytes"),
        row.getLong("quota"));
  }

  /// Returns the requested revision, or else the newest.
  ///
  /// @throws StorageException when it cannot be read
  long readable(OptionalLong requested) throws StorageException {
    long wanted = requested.orElse(revision);
    requireReached(wanted);
    requireKept(wanted);
    return wanted;
  }

  void requireReached(long wanted) throws StorageException {
    if (wanted > revision) {
      throw new StorageException(
          Code.FUTURE_REVISION,
          "revision " + wanted + " does not exist yet; the newest is " + revision,
          revision);
    }
  }

  void requireKept(long wanted) throws StorageException {
    if (wanted < compacted) {
      throw new StorageException(
          Code.COMPACTED,
          "revision " + wanted + " is compacted; the oldest is " + compacted,
          compacted);
    }
  }
}
