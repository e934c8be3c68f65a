package io.binnacle.backend.h2.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The SQL statements for the table `leases`, which contains the ids and TTLs of the store leases.
final class LeasesTable {
  static final String CREATE =
      "CREATE TABLE IF NOT EXISTS leases (id BIGINT PRIMARY KEY, ttl_millis BIGINT NOT NULL)";

  private LeasesTable() {}

  /// Returns the TTLs of the leases in milliseconds, by lease id.
  static SortedMap<Long, Long> read(Connection connection) throws SQLException {
    SortedMap<Long, Long> leases = new TreeMap<>();
    try (PreparedStatement select =
            connection.prepareStatement("SELECT id, ttl_millis FROM leases");
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        leases.put(rows.getLong(1), rows.getLong(2));
      }
    }
    return leases;
  }

  static void put(Connection connection, long id, long ttlMillis) throws SQLException {
    H2Database.update(connection, "MERGE INTO leases KEY (id) VALUES (?, ?)", id, ttlMillis);
  }

  static void remove(Connection connection, long id) throws SQLException {
    H2Database.update(connection, "DELETE FROM leases WHERE id = ?", id);
  }

  static void putAll(Connection connection, Map<Long, Long> leases) throws SQLException {
    for (Map.Entry<Long, Long> lease : leases.entrySet()) {
      put(connection, lease.getKey(), lease.getValue());
    }
  }
}
