package io.binnacle.backend.postgres;

import io.binnacle.files.TextFile;
import io.binnacle.testing.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/// Stores in the tests' PostgreSQL, and direct access to their tables.
final class TestDatabase {
  private TestDatabase() {}

  /// Returns the configuration of a store in a new, empty schema.
  static PostgresPlugin.Config newSchema() {
    PostgresServer server = PostgresServer.shared();
    return new PostgresPlugin.Config(
        server.newSchema(), Optional.of(server.passwordFile()), 4, Duration.ofHours(1));
  }

  /// Returns the configuration of the same store behind a proxy on another port.
  static PostgresPlugin.Config through(int port, PostgresPlugin.Config config) {
    String url = config.url().replace(":" + PostgresServer.shared().port() + "/", ":" + port + "/");
    return new PostgresPlugin.Config(
        url, config.passwordFile(), config.connections(), config.compactionInterval());
  }

  static void execute(PostgresPlugin.Config config, String sql) {
    try (Connection connection = new ConnectionSource(config, TextFile::read).getConnection()) {
      new Transaction(connection).execute(sql);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  static long number(PostgresPlugin.Config config, String query) {
    try (Connection connection = new ConnectionSource(config, TextFile::read).getConnection()) {
      return new Transaction(connection).number(query);
    } catch (SQLException e) {
      throw new AssertionError(query, e);
    }
  }
}
