package io.binnacle.examples.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/// A PostgreSQL of the tests' own, run by the script `test-database`. One serves all tests: each
/// has a schema in it.
final class TestDatabase {
  static final TestDatabase INSTANCE = new TestDatabase();

  private final Path folder =
      Path.of(System.getProperty("java.io.tmpdir"), "postgres-store-" + UUID.randomUUID());
  private final int port = freePort();
  private final AtomicInteger schemas = new AtomicInteger();

  private TestDatabase() {
    script("create", folder.toString(), Integer.toString(port));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> script("remove", folder.toString())));
  }

  /// Returns the configuration of a store in a new, empty schema.
  PostgresPlugin.Config newSchema() {
    String schema = "test" + schemas.incrementAndGet();
    PostgresPlugin.Config config =
        new PostgresPlugin.Config(
            "jdbc:postgresql://127.0.0.1:%d/postgres?user=binnacle&currentSchema=%s"
                .formatted(port, schema),
            Optional.of(folder.resolve("password")),
            4,
            Duration.ofHours(1));
    execute(config, "CREATE SCHEMA " + schema);
    return config;
  }

  static void execute(PostgresPlugin.Config config, String sql) {
    try (Connection connection = Database.source(config).getConnection()) {
      new Transaction(connection).execute(sql);
    } catch (SQLException | SpiException e) {
      throw new AssertionError(sql, e);
    }
  }

  static long number(PostgresPlugin.Config config, String query) {
    try (Connection connection = Database.source(config).getConnection()) {
      return new Transaction(connection).number(query);
    } catch (SQLException | SpiException e) {
      throw new AssertionError(query, e);
    }
  }

  void crash() {
    script("crash", folder.toString());
  }

  void start() {
    script("start", folder.toString());
  }

  private static void script(String... arguments) {
    List<String> command = new ArrayList<>(List.of("sh", "test-database"));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.onExit().join().exitValue()).as("%s: %s", command, output).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
