package io.binnacle.server;

import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.lifecycle.ServerLifecycle;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.ServerStorage;
import io.binnacle.spi.SpiException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Owns the parts of a server that must be closed, and closes them in order. A server may stop at
/// any point of its startup, so each part is added as soon as it exists. Thread-safe.
final class RunningComponents {
  private final ServerContext context;
  private final ApiListener listener;
  private final List<AutoCloseable> services = new CopyOnWriteArrayList<>();
  private volatile Optional<ServerStorage> storage = Optional.empty();

  RunningComponents(ServerOptions options, PluginRegistry plugins, ServerEnvironment environment) {
    this.context =
        ServerContext.create(options, plugins, environment, new ServerLifecycle(this::close));
    this.listener = new ApiListener(context.names(), options.securePort());
  }

  ServerContext context() {
    return context;
  }

  ApiListener listener() {
    return listener;
  }

  /// Adds a part that is closed after the last request, and before the parts added earlier.
  void add(AutoCloseable service) {
    services.add(service);
  }

  void setStorage(ServerStorage created) {
    storage = Optional.of(created);
  }

  /// Listens for requests from the network, if the server does not yet, and returns its URL.
  URI listen() throws SpiException {
    if (context.lifecycle().isStopRequested()) {
      throw StartException.stopped();
    }
    listener.listen();
    return listener.address();
  }

  private void close() {
    ServerLifecycle.close(context.background());
    // First, so that no client can watch here again when its watch ends. An informer lists again if
    // its watch ends at once.
    ServerLifecycle.close(listener);
    storage.ifPresent(ServerStorage::endWatches);
    List.copyOf(services).reversed().forEach(ServerLifecycle::close);
    ServerLifecycle.close(context.objects());
    storage.ifPresent(ServerLifecycle::close);
    context.extensions().close();
    context.metrics().close();
  }
}
