package io.binnacle.backend.h2.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// The SQL statements for the table `meta`, which contains numbers such as the newest revision.
final class MetaTable {
  static final String CREATE =
      "CREATE TABLE IF NOT EXISTS meta (name VARCHAR(32) PRIMARY KEY, number BIGINT NOT NULL)";

  /// The numbers in the table `meta`, named like their rows.
  enum Name {
    /// The version of the tables' format.
    FORMAT,
    /// The last frame of the journal that was applied to the tables.
    FRAME,
    /// The newest revision.
    REVISION,
    /// The lowest revision that may be read.
    COMPACTED,
    /// The revision up to which obsolete rows have been deleted after a compaction.
    CLEANED,
    /// The storage quota; 0 for none.
    QUOTA,
    /// The id of the last granted lease.
    LEASE
  }

  private MetaTable() {}

  static Map<Name, Long> read(Connection connection) throws SQLException {
    Map<Name, Long> numbers = new EnumMap<>(Name.class);
    try (PreparedStatement select = connection.prepareStatement("SELECT name, number FROM meta");
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        numbers.put(Name.valueOf(rows.getString(1).toUpperCase(Locale.ROOT)), rows.getLong(2));
      }
    }
    return numbers;
  }

  static void write(Connection connection, Name name, long number) throws SQLException {
    String row = name.name().toLowerCase(Locale.ROOT);
    H2Database.update(connection, "MERGE INTO meta KEY (name) VALUES (?, ?)", row, number);
  }

  /// Writes the numbers of one database to another.
  static void copy(Connection from, Connection to) throws SQLException {
    for (Map.Entry<Name, Long> number : read(from).entrySet()) {
      write(to, number.getKey(), number.getValue());
    }
  }
}
