package io.binnacle.embeddedserver.control;

import io.binnacle.embedded.ControlPlaneProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The port of the control API. Its server starts with the first connection, so that a command that
/// never uses the API does not pay for it. Thread-safe.
public final class ControlApi implements AutoCloseable {
  public static final String URL_VARIABLE = "BINNACLE_CONTROL_URL";
  public static final String TOKEN_VARIABLE = "BINNACLE_CONTROL_TOKEN";

  private static final Logger LOG = LoggerFactory.getLogger(ControlApi.class);
  private static final String LOOPBACK = "127.0.0.1";
  private static final int BACKLOG = 1024;
  private static final int TOKEN_BYTES = 32;

  /// Any local user can connect, so a connection without the token must not stay for long.
  private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(30);

  private final ServerSocketChannel socket;
  private final Selector firstConnection;
  private final String token;

  // Guarded by this.
  private Optional<ControlServer> server = Optional.empty();
  private boolean isClosed;

  private ControlApi(ServerSocketChannel socket, RandomGenerator random) throws IOException {
    byte[] secret = new byte[TOKEN_BYTES];
    random.nextBytes(secret);
    this.token = HexFormat.of().formatHex(secret);
    this.socket = socket;
    this.firstConnection = Selector.open();
    socket.configureBlocking(false).register(firstConnection, SelectionKey.OP_ACCEPT);
  }

  /// Listens on a free port of 127.0.0.1.
  ///
  /// @param inherited the flags of the control planes that the API creates, unless a request sets
  ///   others
  /// @param random must be unpredictable
  public static ControlApi open(
      HostedControlPlanes planes,
      ControlPlaneProvider provider,
      ControlPlaneFlags inherited,
      RandomGenerator random)
      throws IOException {
    ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.INET);
    try {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0), BACKLOG);
      ControlApi api = new ControlApi(socket, random);
      Thread.ofVirtual()
          .name("control-api")
          .start(() -> api.serve(() -> new ControlRoutes(planes, provider, inherited)));
      return api;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /// Returns the environment variables with which a client finds and uses the API.
  public Map<String, String> variables() {
    String url = "http://" + LOOPBACK + ":" + socket.socket().getLocalPort();
    return Map.of(URL_VARIABLE, url, TOKEN_VARIABLE, token);
  }

  private void serve(Supplier<ControlRoutes> routes) {
    try {
      try (firstConnection) {
        while (firstConnection.select() == 0) {
          // A selector can wake up without a reason.
        }
      }
      start(routes);
    } catch (ClosedSelectorException _) {
      // No client has connected.
    } catch (IOException | RuntimeException e) {
      LOG.atError()
          .setCause(e)
          .log("cannot start the control API; fix the cause, and run the command again");
      // Otherwise the clients would wait forever.
      close();
    }
  }

  private synchronized void start(Supplier<ControlRoutes> routes) {
    if (!isClosed) {
      server = Optional.of(ControlServer.start(socket, token, routes.get(), ADMISSION_TIMEOUT));
    }
  }

  /// Closes the port and ends the requests. The control planes keep running.
  @Override
  public synchronized void close() {
    isClosed = true;
    server.ifPresent(ControlServer::close);
    try (socket) {
      firstConnection.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
