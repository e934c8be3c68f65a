package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/// Opens connections to the configured database, with the settings that the store depends on.
/// Thread-safe.
final class ConnectionSource extends PGSimpleDataSource {
  /// How long a connection waits for the database outside of a request, which has its own deadline.
  static final Duration SILENCE = Duration.ofSeconds(5);

  /// - A commit is on the disk before it is acknowledged, whatever the database's default is.
  /// - A server that freezes within a transaction loses its locks before the others' rows expire.
  /// - A session that waits for a lock does not notice that its client has given up, so without a
  ///   limit such sessions would use up `max_connections`.
  private static final String SESSION_OPTIONS =
      "-c synchronous_commit=on -c idle_in_transaction_session_timeout=3s -c lock_timeout=10s";

  private final transient Optional<Path> passwordFile;

  ConnectionSource(PostgresPlugin.Config config) {
    passwordFile = config.passwordFile();
    setUrl(config.url());
    setApplicationName("binnacle");
    // A standby may lack acknowledged commits.
    setTargetServerType("primary");
    setOptions(Objects.requireNonNullElse(getOptions(), "") + " " + SESSION_OPTIONS);
    setSocketTimeout((int) SILENCE.toSeconds());
    setTcpKeepAlive(true);
    // The details of an error quote the row, which may be a Secret.
    setLogServerErrorDetail(false);
  }

  /// Reads the password for each connection, so that it can be rotated without a restart.
  @Override
  public Connection getConnection() throws SQLException {
    if (passwordFile.isEmpty()) {
      return super.getConnection();
    }
    try {
      return getConnection(getUser(), password(passwordFile.get()));
    } catch (SpiException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /// Ignored: the pool passes its short wait for a free connection, within which a busy database
  /// would not finish a login.
  @Override
  public void setLoginTimeout(int seconds) {}

  /// Only the pool reads this, as its wait for a login in progress when it closes. With the
  /// driver's default of 0, it logs a warning instead of waiting.
  @Override
  public int getLoginTimeout() {
    return 1;
  }

  /// Checks the configuration without connecting.
  ///
  /// @throws SpiException when the password cannot be read
  void check() throws SpiException {
    if (passwordFile.isPresent()) {
      var _ = password(passwordFile.get());
    }
  }

  /// Whether connections leave this machine without verifying whom they reach.
  boolean isUnverified() {
    boolean isLocal =
        Stream.of(getServerNames())
            .allMatch(host -> host.matches("localhost|127(\\.\\d+){3}|\\[::1]"));
    // Without a mode, `ssl=true` means `verify-full`.
    String mode = Objects.requireNonNullElse(getSslMode(), getSsl() ? "verify-full" : "prefer");
    return !isLocal && !mode.startsWith("verify-");
  }

  private static String password(Path file) throws SpiException {
    try {
      return Files.readString(file).lines().findFirst().orElse("");
    } catch (IOException e) {
      String reason = Files.exists(file) ? e.toString() : "no such file";
      throw SpiException.misconfigured(
          "storage.postgres.password-file: cannot read " + file + ": " + reason);
    }
  }
}
