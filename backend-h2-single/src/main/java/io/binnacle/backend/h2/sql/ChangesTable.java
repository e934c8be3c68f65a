package io.binnacle.backend.h2.sql;

import io.binnacle.backend.h2.log.DamagedFileException;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The SQL statements for the table `changes`, which has a row for each change of a key.
///
/// The primary key is the only index. It combines revision and position in one number, by which H2
/// also orders the rows in the file. Each row contains the revision of the row that it replaced. So
/// the state at an older revision can be computed from the newest state by undoing the later rows,
/// and after a compaction, all rows that were replaced up to its revision can be deleted.
final class ChangesTable {
  /// H2 accepts at most one mebibyte in a binary value, so values are stored as arrays of smaller
  /// pieces.
  private static final int PIECE_BYTES = 1_000_000;

  /// The columns in the order of the table, each with the alias of the table for `%1$s`.
  private static final String COLUMNS =
      "%1$s.id, %1$s.entry_key, %1$s.pieces, %1$s.deleted,"
          + " %1$s.create_revision, %1$s.version, %1$s.lease_id, %1$s.previous_revision,"
          + " %1$s.checksum";

  private static final int COLUMN_COUNT = 9;

  /// The number of row ids that are reserved for each revision. A revision has fewer changes: those
  /// of one commit, or the deletions of all keys of one lease.
  private static final int IDS_PER_REVISION = 1 << 20;

  static final String CREATE =
      """
      CREATE TABLE IF NOT EXISTS changes (
        id BIGINT PRIMARY KEY,
        entry_key VARBINARY(4096) NOT NULL,
        pieces VARBINARY(1000000) ARRAY NOT NULL,
        deleted BOOLEAN NOT NULL,
        create_revision BIGINT NOT NULL,
        version BIGINT NOT NULL,
        lease_id BIGINT NOT NULL,
        previous_revision BIGINT NOT NULL,
        checksum INTEGER NOT NULL)
      """;

  private static final String INSERT = "INSERT INTO changes VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String SELECT_ALL =
      "SELECT " + COLUMNS.formatted("c") + " FROM changes c ORDER BY c.id";

  /// The rows `c` between two ids, each with the row `p` that it replaced.
  private static final String FROM_WITH_PREVIOUS =
      " FROM changes c LEFT JOIN changes p"
          + " ON p.id >= c.previous_revision * "
          + IDS_PER_REVISION
          + " AND p.id < (c.previous_revision + 1) * "
          + IDS_PER_REVISION
          + " AND p.entry_key = c.entry_key"
          + " WHERE c.id >= ?1 AND c.id < ?2";

  private static final String SELECT_WITH_PREVIOUS =
      "SELECT "
          + COLUMNS.formatted("c")
          + ", "
          + COLUMNS.formatted("p")
          + FROM_WITH_PREVIOUS
          + " AND c.entry_key >= ?3 AND (?4 IS NULL OR c.entry_key < ?4) ORDER BY c.id";
  private static final String SELECT_REPLACED =
      "SELECT c.id, c.entry_key, c.previous_revision, c.deleted,"
          + " CARDINALITY(p.pieces) * OCTET_LENGTH(p.pieces[1])"
          + FROM_WITH_PREVIOUS
          + " ORDER BY c.id";
  private static final String DELETE =
      "DELETE FROM changes WHERE id >= ? AND id < ? AND entry_key = ?";

  private static final String DELETE_ABOVE = "DELETE FROM changes WHERE id >= ?";

  private ChangesTable() {}

  static void insert(Connection connection, List<Row> rows) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      for (Row row : rows) {
        insert.setLong(1, firstId(row.revision()) + row.position());
        insert.setBytes(2, row.key().unsafeArray());
        insert.setObject(3, splitIntoPieces(row.value()));
        insert.setBoolean(4, row.deleted());
        insert.setLong(5, row.createRevision());
        insert.setLong(6, row.version());
        insert.setLong(7, row.leaseId());
        insert.setLong(8, row.previousRevision());
        insert.setInt(9, row.checksum());
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  /// Visits every row in the order of revisions, including damaged rows.
  static void visitRows(Connection connection, Consumer<Row> visitor, Tables.DamageVisitor damaged)
      throws SQLException, DamagedFileException {
    try (PreparedStatement select = connection.prepareStatement(SELECT_ALL)) {
      select.setFetchSize(1000);
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          try {
            visitor.accept(readRow(rows, 0));
          } catch (DamagedRowException e) {
            damaged.visit(rows.getLong(1) / IDS_PER_REVISION, String.valueOf(e.getMessage()));
          }
        }
      }
    }
  }

  /// Implements [Tables#changes].
  static RowHistory.Changes changes(
      Connection connection, KeyRange range, long after, long upTo, long maxBytes)
      throws SQLException, DamagedRowException {
    List<RowHistory.RowWithPrevious> result = new ArrayList<>();
    long bytes = 0;
    long current = after;
    try (PreparedStatement select = connection.prepareStatement(SELECT_WITH_PREVIOUS)) {
      select.setLong(1, firstId(after + 1));
      select.setLong(2, firstId(upTo + 1));
      select.setBytes(3, range.start().unsafeArray());
      select.setBytes(4, range.end().map(Bytes::unsafeArray).orElse(null));
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          Row row = readRow(rows, 0);
          if (bytes >= maxBytes && row.revision() > current) {
            return new RowHistory.Changes(result, current);
          }
          rows.getLong(COLUMN_COUNT + 1); // The id of the replaced row; null if there is none.
          Optional<Row> previous =
              rows.wasNull() ? Optional.empty() : Optional.of(readRow(rows, COLUMN_COUNT));
          result.add(new RowHistory.RowWithPrevious(row, previous));
          current = row.revision();
          bytes += row.size() + previous.map(Row::size).orElse(0);
        }
      }
    }
    return new RowHistory.Changes(result, upTo);
  }

  /// Deletes the rows that were replaced by changes with revisions above `after` up to `upTo`, and
  /// the rows of these revisions that only record the deletion of a key. Ends earlier, with a whole
  /// revision, when the deleted values have `maxBytes`: H2 keeps them until the transaction ends.
  ///
  /// @return the last of the revisions
  static long deleteReplaced(Connection connection, long after, long upTo, long maxBytes)
      throws SQLException {
    long bytes = 0;
    long current = after;
    long last = upTo;
    try (PreparedStatement select = connection.prepareStatement(SELECT_REPLACED);
        PreparedStatement delete = connection.prepareStatement(DELETE)) {
      select.setLong(1, firstId(after + 1));
      select.setLong(2, firstId(upTo + 1));
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          long revision = rows.getLong(1) / IDS_PER_REVISION;
          if (bytes >= maxBytes && revision > current) {
            last = current;
            break;
          }
          current = revision;
          bytes += rows.getLong(5); // 0 if no row was replaced.
          byte[] key = rows.getBytes(2);
          if (rows.getLong(3) != 0) {
            addDeletion(delete, rows.getLong(3), key);
          }
          if (rows.getBoolean(4)) {
            addDeletion(delete, revision, key);
          }
        }
      }
      delete.executeBatch();
      return last;
    }
  }

  /// Copies all rows from one database to another, `transactionRows` of them in each transaction.
  static void copy(Connection from, Connection to, int transactionRows) throws SQLException {
    to.setAutoCommit(false);
    try (PreparedStatement select = from.prepareStatement(SELECT_ALL);
        PreparedStatement insert = to.prepareStatement(INSERT)) {
      select.setFetchSize(transactionRows);
      try (ResultSet rows = select.executeQuery()) {
        for (int count = 1; rows.next(); count++) {
          for (int column = 1; column <= COLUMN_COUNT; column++) {
            insert.setObject(column, rows.getObject(column));
          }
          insert.addBatch();
          if (count % transactionRows == 0) {
            insert.executeBatch();
            to.commit();
          }
        }
      }
      insert.executeBatch();
      to.commit();
    } finally {
      to.setAutoCommit(true);
    }
  }

  static void deleteAbove(Connection connection, long revision) throws SQLException {
    H2Database.update(connection, DELETE_ABOVE, firstId(revision + 1));
  }

  private static void addDeletion(PreparedStatement delete, long revision, byte[] key)
      throws SQLException {
    delete.setLong(1, firstId(revision));
    delete.setLong(2, firstId(revision + 1));
    delete.setBytes(3, key);
    delete.addBatch();
  }

  /// Reads a row from the columns after `offset`.
  private static Row readRow(ResultSet rows, int offset) throws SQLException, DamagedRowException {
    Row row =
        new Row(
            rows.getLong(offset + 1) / IDS_PER_REVISION,
            (int) (rows.getLong(offset + 1) % IDS_PER_REVISION),
            Bytes.wrap(rows.getBytes(offset + 2)),
            joinPieces(rows.getArray(offset + 3)),
            rows.getBoolean(offset + 4),
            rows.getLong(offset + 5),
            rows.getLong(offset + 6),
            rows.getLong(offset + 7),
            rows.getLong(offset + 8));
    if (row.checksum() != rows.getInt(offset + 9)) {
      throw new DamagedRowException(
          "the row of " + row.key() + " at revision " + row.revision() + " has a wrong checksum");
    }
    return row;
  }

  private static long firstId(long revision) {
    return revision * IDS_PER_REVISION;
  }

  private static Object[] splitIntoPieces(Bytes value) {
    byte[] bytes = value.unsafeArray();
    if (bytes.length <= PIECE_BYTES) {
      return new Object[] {bytes};
    }
    Object[] pieces = new Object[(bytes.length + PIECE_BYTES - 1) / PIECE_BYTES];
    for (int i = 0; i < pieces.length; i++) {
      int from = i * PIECE_BYTES;
      pieces[i] = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + PIECE_BYTES));
    }
    return pieces;
  }

  private static Bytes joinPieces(Array array) throws SQLException, DamagedRowException {
    if (!(array.getArray() instanceof Object[] pieces)) {
      throw new DamagedRowException("a value is not an array of pieces");
    }
    int length = 0;
    for (Object piece : pieces) {
      if (!(piece instanceof byte[] bytes)) {
        throw new DamagedRowException("a piece of a value is not binary");
      }
      length += bytes.length;
      if (pieces.length == 1) {
        return Bytes.wrap(bytes);
      }
    }
    ByteBuffer value = ByteBuffer.allocate(length);
    for (Object piece : pieces) {
      value.put((byte[]) piece);
    }
    return Bytes.wrap(value.array());
  }

  /// Thrown for a row whose contents have changed since it was written.
  static final class DamagedRowException extends Exception {
    DamagedRowException(String message) {
      super(message);
    }
  }
}
