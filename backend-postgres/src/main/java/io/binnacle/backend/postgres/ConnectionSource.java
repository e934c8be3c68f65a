package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.postgresql.core.BaseConnection;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.postgresql.util.HostSpec;

/// Opens connections to the configured database, with the settings that the store depends on.
/// Thread-safe.
final class ConnectionSource extends PGSimpleDataSource {
  /// How long a connection waits for the database outside of a request, which has its own deadline.
  static final Duration SILENCE = Duration.ofSeconds(5);

  /// The `application_name` of the sessions of all servers, in all releases.
  static final String APPLICATION = "binnacle";

  /// What a host that drops packets delays a login by. The driver's 10 seconds would outlast the
  /// server's row in the [LeaderElection].
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  private static final String VERIFY_FULL = "verify-full";

  /// - A commit is on the disk before it is acknowledged, whatever the database's default is.
  /// - A server that freezes within a transaction loses its locks before the others' rows expire.
  /// - A session that waits for a lock does not notice that its client has given up, so without a
  ///   limit such sessions would use up `max_connections`.
  /// - The database ends the sessions of a lost machine within half a minute, not two hours.
  ///
  /// They are set after the login: PgBouncer rejects or drops them as startup parameters.
  private static final String SESSION_SETTINGS =
      """
      SET synchronous_commit = on;
      SET idle_in_transaction_session_timeout = '3s';
      SET lock_timeout = '10s';
      SET tcp_keepalives_idle = 10;
      SET tcp_keepalives_interval = 5;
      SET tcp_keepalives_count = 4
      """;

  private final transient Optional<Path> passwordFile;
  private final transient TextReader files;
  private final transient Optional<String> searchPath;
  private final transient boolean isVerifiedByDefault;
  private final transient AtomicLong opened = new AtomicLong();

  /// A connection could not be opened. The message, the state and the cause are the driver's.
  private static final class FailedAttempt extends SQLException {
    /// How many connections had been opened when the attempt began.
    private final long openedBefore;

    FailedAttempt(SQLException failure, long openedBefore) {
      super(failure.getMessage(), failure.getSQLState(), failure.getCause());
      this.openedBefore = openedBefore;
    }
  }

  /// Reads a file that people write, as [io.binnacle.spi.ExtensionContext#readText] does.
  @FunctionalInterface
  interface TextReader {
    String read(Path file) throws SpiException;
  }

  ConnectionSource(PostgresPlugin.Config config, TextReader files) {
    this.files = files;
    passwordFile = config.passwordFile();
    setUrl(config.url());
    // The driver's default accepts any certificate, and also no TLS at all.
    isVerifiedByDefault = !isLocal() && getSslMode() == null;
    if (isVerifiedByDefault) {
      setSslMode(VERIFY_FULL);
    }
    if (VERIFY_FULL.equals(getSslMode()) && !hasTlsFiles(config.url())) {
      setSslfactory(DefaultJavaSSLFactory.class.getName());
    }
    // The driver would send it as a startup parameter.
    searchPath = Optional.ofNullable(getCurrentSchema());
    setCurrentSchema(null);
    setApplicationName(APPLICATION);
    // A standby may lack acknowledged commits.
    setTargetServerType("primary");
    setSocketTimeout((int) SILENCE.toSeconds());
    if (!config.url().matches(".*[?&]connectTimeout=.*")) {
      setConnectTimeout((int) CONNECT_TIMEOUT.toSeconds());
    }
    setTcpKeepAlive(true);
    // The details of an error quote the row, which may be a Secret.
    setLogServerErrorDetail(false);
  }

  @Override
  public Connection getConnection() throws SQLException {
    long openedBefore = opened.get();
    try {
      Connection connection = openSession();
      opened.incrementAndGet();
      return connection;
    } catch (SQLException e) {
      throw new FailedAttempt(e, openedBefore);
    }
  }

  /// Whether this is a failure to connect, and the database has accepted a connection since.
  boolean isOutdated(SQLException failure) {
    return failure instanceof FailedAttempt attempt && attempt.openedBefore < opened.get();
  }

  private Connection openSession() throws SQLException {
    Connection connection = logIn();
    try {
      tryFirst(connection.unwrap(BaseConnection.class).getQueryExecutor().getHostSpec());
      Transaction session = new Transaction(connection);
      session.execute(SESSION_SETTINGS);
      if (searchPath.isPresent()) {
        session.execute("SELECT set_config('search_path', ?, false)", searchPath.get());
      }
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /// Rotates the list of hosts. The driver forgets a failure within seconds, so each later login
  /// would wait again for all the dead hosts in front of the primary.
  private synchronized void tryFirst(HostSpec primary) {
    List<String> hosts = new ArrayList<>(List.of(getServerNames()));
    List<Integer> ports = new ArrayList<>(IntStream.of(getPortNumbers()).boxed().toList());
    int position =
        IntStream.range(0, hosts.size())
            .filter(
                i -> hosts.get(i).equals(primary.getHost()) && ports.get(i) == primary.getPort())
            .findFirst()
            .orElse(0);
    Collections.rotate(hosts, -position);
    Collections.rotate(ports, -position);
    setServerNames(hosts.toArray(String[]::new));
    setPortNumbers(ports.stream().mapToInt(Integer::intValue).toArray());
  }

  /// Each login reads the hosts and their ports here, and must not see half a rotation.
  @Override
  public synchronized String getUrl() {
    return super.getUrl();
  }

  /// Reads the password for each connection, so that it can be rotated without a restart.
  private Connection logIn() throws SQLException {
    if (passwordFile.isEmpty()) {
      return super.getConnection();
    }
    try {
      return getConnection(getUser(), password(passwordFile.get()));
    } catch (SpiException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /// Rejects a pooler in transaction mode, which would lose the settings and the notifications. It
  /// either gives the first connection's session to the second, or another session to the first.
  void requireOwnSessions() throws SQLException, SpiException {
    try (Connection first = logIn();
        Connection second = logIn()) {
      long session = sessionOf(first);
      second.setAutoCommit(false);
      if (sessionOf(second) == session || sessionOf(first) != session) {
        throw SpiException.misconfigured(
            "storage.postgres.url: connections share database sessions, as behind a pooler in"
                + " transaction mode; connect directly, or set PgBouncer's pool_mode to session");
      }
    }
  }

  private static long sessionOf(Connection connection) throws SQLException {
    return new Transaction(connection).number("SELECT pg_backend_pid()");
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

  /// Checks the configured files without connecting, and tells the driver the client key's type.
  ///
  /// @throws SpiException when the password or the client key cannot be used
  void check() throws SpiException {
    if (passwordFile.isPresent()) {
      password(passwordFile.get());
    }
    String key = getSslKey();
    if (key != null && !key.isEmpty()) {
      ClientKey.algorithmOf(key).ifPresent(this::setPemKeyAlgorithm);
    }
  }

  /// Whether connections leave this machine without verifying whom they reach.
  boolean isUnverified() {
    return !isLocal() && !String.valueOf(getSslMode()).startsWith("verify-");
  }

  private boolean isLocal() {
    return Stream.of(getServerNames())
        .allMatch(host -> host.matches("localhost|127(\\.\\d+){3}|\\[::1]"));
  }

  /// Whether the driver has a CA or a client certificate. Otherwise it would not use Java's CAs.
  private static boolean hasTlsFiles(String url) {
    return url.matches(".*[?&]ssl(rootcert|cert|key|factory)=.*")
        || Stream.of("root.crt", "postgresql.crt")
            .anyMatch(
                name ->
                    Files.exists(
                        Path.of(System.getProperty("user.home", ""), ".postgresql", name)));
  }

  /// Returns what to do about a failure to connect that the default `sslmode` may have caused.
  String adviceFor(SQLException failure) {
    boolean isOfNetwork =
        failure.getCause() instanceof SocketException
            || failure.getCause() instanceof InterruptedIOException
            || failure.getCause() instanceof UnknownHostException;
    return isVerifiedByDefault
            && !isOfNetwork
            && String.valueOf(failure.getSQLState()).startsWith("08")
        ? "; the database needs a certificate for its host name: add sslrootcert=FILE with its CA"
            + " to the URL, or sslmode=require or sslmode=disable to connect without verification"
        : "";
  }

  String password(Path file) throws SpiException {
    try {
      return files.read(file).lines().findFirst().orElse("");
    } catch (SpiException e) {
      throw SpiException.misconfigured("storage.postgres.password-file: " + e.getMessage());
    }
  }
}
