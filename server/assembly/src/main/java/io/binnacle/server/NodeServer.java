package io.binnacle.server;

import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.lifecycle.StartException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The server of one node: with the Kubernetes API, or with the store alone. Thread-safe.
public sealed interface NodeServer extends AutoCloseable permits BinnacleServer, StoreOnlyServer {
  /// Begins to start the server that the options describe, and returns when it listens and answers
  /// health checks.
  ///
  /// @throws StartException when it cannot start; all its parts are stopped then
  static NodeServer begin(ServerOptions options, PluginRegistry plugins) throws StartException {
    return begin(options, plugins, PathHandler.NONE);
  }

  /// Does the same for a server that has its process for itself.
  ///
  /// @param processPaths answers authorized requests about the whole process, such as its log
  static NodeServer begin(ServerOptions options, PluginRegistry plugins, PathHandler processPaths)
      throws StartException {
    return options.isStoreOnly()
        ? StoreOnlyServer.begin(options, plugins, processPaths)
        : BinnacleServer.begin(options, plugins, processPaths);
  }

  /// Waits until the server is ready.
  ///
  /// @return false when it was stopped before
  /// @throws StartException when it cannot start; all its parts are stopped then
  boolean awaitReady() throws StartException, InterruptedException;

  /// The URL of the server.
  URI address();

  /// The URLs of the etcd endpoint by the names of their protocols; none if it does not run.
  Map<String, URI> endpointAddresses();

  /// The size of keys and values in the store, in bytes; 0 while it is unknown.
  long dataBytes();

  /// Makes the server refuse requests that add data while `memoryShortage` returns true.
  void refuseDataWhen(BooleanSupplier memoryShortage);

  /// Waits until the server has stopped.
  ///
  /// @return true after [#close], false after a failure
  boolean awaitStop() throws InterruptedException;

  /// Returns the reason of the fatal error that has stopped the server.
  Optional<String> failure();

  @Override
  void close();
}
