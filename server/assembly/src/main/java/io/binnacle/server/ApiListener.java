package io.binnacle.server;

import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.RequestHandler;
import io.binnacle.options.ServerNames;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.SpiException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// The HTTPS port of a server, which a server within another program may open late, or never.
/// Thread-safe.
final class ApiListener implements AutoCloseable {
  /// The port that objects such as the Service `kubernetes` name until the server has chosen a free
  /// port.
  private static final int DEFAULT_PORT = 6443;

  private final ServerNames names;

  /// Null until the server can handle requests, and after its stop. Guarded by this.
  private @Nullable Endpoint endpoint;

  /// Guarded by this.
  private @Nullable HttpServer http;

  private volatile URI address;

  private record Endpoint(HttpSettings settings, RequestHandler handler) {}

  /// @param port 0 for a free one
  ApiListener(ServerNames names, int port) {
    this.names = names;
    this.address = names.url(port == 0 ? DEFAULT_PORT : port);
  }

  /// Allows [#listen] from now on.
  synchronized void prepare(HttpSettings settings, RequestHandler handler) {
    endpoint = new Endpoint(settings, handler);
  }

  /// Listens, if it does not yet.
  ///
  /// @throws SpiException when the address cannot be bound
  synchronized void listen() throws SpiException {
    if (endpoint == null) {
      throw StartException.stopped();
    }
    if (http == null) {
      http = HttpServer.start(endpoint.settings(), endpoint.handler());
      address = names.url(http.address().getPort());
    }
  }

  /// The URL where the server listens; before it listens, the one in its objects.
  URI address() {
    return address;
  }

  @Override
  public synchronized void close() {
    endpoint = null;
    if (http != null) {
      http.close();
    }
  }
}
