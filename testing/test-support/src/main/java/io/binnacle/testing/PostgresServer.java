package io.binnacle.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A PostgreSQL server on 127.0.0.1 that the tests of one JVM share, each with its own schema. It
/// is removed when the JVM exits. Thread-safe.
///
/// `POSTGRES_BIN` names the directory of its programs; the default is Debian's newest version.
public final class PostgresServer {
  private static final String USER = "binnacle";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// PostgreSQL does not run as root.
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private static final String UNPRIVILEGED_USER = "nobody";

  /// Tests crash processes, not the machine, so the page cache is as good as the disk.
  private static final String SETTINGS =
      """
      listen_addresses = '127.0.0.1'
      unix_socket_directories = ''
      fsync = off
      shared_buffers = 32MB
      """;

  private final Path programs = programs();

  /// Not below a test's directory, which the unprivileged user may be unable to enter.
  private final Path directory = Files.createTempDirectory("binnacle-postgres");

  private final Path data = directory.resolve("data");
  private final int port = ReservedPorts.next();
  private final String password = UUID.randomUUID().toString();
  private final AtomicInteger schemas = new AtomicInteger();

  private PostgresServer() throws IOException {
    Files.writeString(passwordFile(), password + "\n");
    if (IS_ROOT) {
      UserPrincipal owner =
          directory
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName(UNPRIVILEGED_USER);
      Files.setOwner(directory, owner);
      Files.setOwner(passwordFile(), owner);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::remove));
    run(
        "initdb",
        "--pgdata=" + data,
        "--username=" + USER,
        "--pwfile=" + passwordFile(),
        "--auth=scram-sha-256",
        "--no-locale",
        "--encoding=UTF8",
        "--no-sync");
    Files.writeString(
        data.resolve("postgresql.conf"),
        SETTINGS + "port = " + port + "\n",
        StandardOpenOption.APPEND);
    start();
  }

  /// Returns the server, which the first call starts.
  public static PostgresServer shared() {
    return Shared.INSTANCE;
  }

  private static final class Shared {
    static final PostgresServer INSTANCE = create();

    private static PostgresServer create() {
      try {
        return new PostgresServer();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /// Creates an empty schema, and returns its JDBC URL.
  public String newSchema() {
    String schema = "test" + schemas.incrementAndGet();
    run(
        "psql",
        "--no-psqlrc",
        "--host=127.0.0.1",
        "--port=" + port,
        "--username=" + USER,
        "--dbname=postgres",
        "--command=CREATE SCHEMA " + schema);
    return "jdbc:postgresql://127.0.0.1:%d/postgres?user=%s&currentSchema=%s"
        .formatted(port, USER, schema);
  }

  public int port() {
    return port;
  }

  public Path passwordFile() {
    return directory.resolve("password");
  }

  /// Stops the server without a checkpoint and without notice to its clients.
  public void crash() {
    run("pg_ctl", "--pgdata=" + data, "--mode=immediate", "stop");
  }

  public void start() {
    run("pg_ctl", "--pgdata=" + data, "--log=" + directory.resolve("log"), "start");
  }

  private void remove() {
    if (Files.exists(data.resolve("postmaster.pid"))) {
      crash();
    }
    FileTree.delete(directory);
  }

  private void run(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("runuser", "-u", UNPRIVILEGED_USER, "--"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    try {
      ProcessResult result =
          ProcessResult.of(command, directory, Map.of("PGPASSWORD", password), "", TIMEOUT);
      if (result.status() != 0) {
        throw new AssertionError(command + " failed: " + result.out() + result.err());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(command + " was interrupted", e);
    }
  }

  private static Path programs() {
    String configured = System.getenv("POSTGRES_BIN");
    if (configured != null) {
      return Path.of(configured);
    }
    String[] versions = new File("/usr/lib/postgresql").list();
    return Stream.of(versions == null ? new String[0] : versions)
        .sorted(Comparator.<String>comparingDouble(Double::parseDouble).reversed())
        .map(version -> Path.of("/usr/lib/postgresql", version, "bin"))
        .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
        .findFirst()
        .orElseThrow(() -> new AssertionError("install PostgreSQL, or set POSTGRES_BIN"));
  }
}
