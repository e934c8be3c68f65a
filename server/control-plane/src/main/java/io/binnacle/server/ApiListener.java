package io.binnacle.server;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.httpserver.RequestHandler;
import io.binnacle.httpserver.WatchListCompression;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerNames;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.runtime.ServerRuntime;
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
  private final HttpSettings settings;
  private final boolean compressesWatchLists;

  /// Guarded by this.
  private boolean closed;

  /// Set with the monitor of this.
  private volatile @Nullable HttpServer http;

  private volatile URI address;

  ApiListener(
      ServerOptions options, ServerRuntime runtime, ServerKeys keys, Extensions extensions) {
    ServerCertificates certificates = keys.certificates();
    this.names = runtime.names();
    this.compressesWatchLists = FeatureGate.WATCH_LIST_COMPRESSION.isEnabledIn(options.features());
    this.address = names.url(options.securePort() == 0 ? DEFAULT_PORT : options.securePort());
    HttpTimeouts usual =
        HttpTimeouts.defaults().withRequest(options.connections().requestTimeout());
    // A program that opens the port on demand also knows when its clients are done.
    HttpTimeouts timeouts =
        runtime.environment().listensAtStart() ? usual : usual.withoutIdleLinger();
    this.settings =
        new HttpSettings(
            options.bindAddress(),
            options.securePort(),
            certificates.serving(),
            () -> extensions.clientCas(certificates.clientAuthorities().get()),
            HttpSettings.LARGEST_BODY,
            timeouts,
            options.tls(),
            options.shutdown().drain());
  }

  /// Listens, if it does not yet.
  ///
  /// @throws SpiException when the address cannot be bound
  synchronized void listen(RequestHandler handler) throws SpiException {
    if (closed) {
      throw StartException.stopped();
    }
    if (http == null) {
      http =
          HttpServer.start(
              settings, compressesWatchLists ? new WatchListCompression(handler) : handler);
      address = names.url(http.address().getPort());
    }
  }

  void announceShutdown() {
    HttpServer listening = http;
    if (listening != null) {
      listening.announceShutdown();
    }
  }

  void awaitProgress() throws InterruptedException {
    HttpServer listening = http;
    if (listening != null) {
      listening.awaitProgress();
    }
  }

  /// The port where the server listens; before it listens, the one in its objects.
  int port() {
    HttpServer listening = http;
    if (listening != null) {
      return listening.address().getPort();
    }
    return settings.port() == 0 ? DEFAULT_PORT : settings.port();
  }

  URI address() {
    return address;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (http != null) {
      http.close();
    }
  }
}
