package io.binnacle.server;

import io.binnacle.spi.SpiException;
import io.binnacle.transport.http.HttpServer;
import io.binnacle.transport.http.HttpSettings;
import io.binnacle.transport.http.RequestHandler;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// The HTTPS port of a server, which a server within another program may open late, or never.
/// Thread-safe.
final class ApiListener implements AutoCloseable {
  /// The port that objects such as the Service `kubernetes` name until the server has chosen a free
  /// port.
  private static final int DEFAULT_PORT = 6443;

  private final ServerNames names;
  private final RequestHandler handler;

  /// Null until the server can handle requests, and after its stop. Guarded by this.
  private @Nullable HttpSettings settings;

  /// Guarded by this.
  private @Nullable HttpServer http;

  private volatile URI address;

  /// @param port 0 for a free one
  ApiListener(ServerNames names, int port, RequestHandler handler) {
    this.names = names;
    this.handler = handler;
    this.address = names.url(port == 0 ? DEFAULT_PORT : port);
  }

  /// Allows [#listen] from now on.
  synchronized void prepare(HttpSettings httpSettings) {
    settings = httpSettings;
  }

  /// Listens, if it does not yet.
  ///
  /// @throws SpiException when the address cannot be bound
  synchronized void listen() throws SpiException {
    if (settings == null) {
      throw StartException.stopped();
    }
    if (http == null) {
      http = HttpServer.start(settings, handler);
      address = names.url(http.address().getPort());
    }
  }

  /// The URL where the server listens; before it listens, the one in its objects.
  URI address() {
    return address;
  }

  @Override
  public synchronized void close() {
    settings = null;
    if (http != null) {
      http.close();
    }
  }
}
