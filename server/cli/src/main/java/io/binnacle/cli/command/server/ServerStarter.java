package io.binnacle.cli.command.server;

import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.lifecycle.StartException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/// Starts a server.
@FunctionalInterface
public interface ServerStarter {

  /// Starts a server and returns when it listens, which can be before it is ready.
  RunningServer start(ServerOptions options, PluginRegistry plugins) throws StartException;

  /// A started server.
  interface RunningServer {

    /// Waits until it is ready.
    ///
    /// @return false when it was stopped before
    boolean awaitReady() throws StartException, InterruptedException;

    /// The URL that the server listens at.
    URI address();

    /// The URLs of the etcd endpoint of a ready server, by the names of their protocols.
    default Map<String, URI> endpointAddresses() {
      return Map.of();
    }

    /// Whether a ready server runs the controllers that no setting selects.
    default boolean runsDefaultControllers() {
      return true;
    }

    /// Waits until the server stops.
    ///
    /// @return whether it was stopped, as opposed to failed
    boolean awaitStop() throws InterruptedException;

    /// Returns the reason of the fatal error that has stopped the server.
    Optional<String> failure();

    /// Stops the server: it accepts no more requests, closes watches, and writes everything to
    /// disk.
    void stop();
  }
}
