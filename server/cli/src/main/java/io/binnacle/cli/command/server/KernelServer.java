package io.binnacle.cli.command.server;

import io.binnacle.cli.command.server.ServerStarter.RunningServer;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.NodeServer;
import io.binnacle.server.lifecycle.StartException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/// Adapts [NodeServer] to [RunningServer], by which commands control a server.
///
/// @param whenReady called once the server is ready
public record KernelServer(NodeServer server, Runnable whenReady) implements RunningServer {
  @Override
  public boolean awaitReady() throws StartException, InterruptedException {
    boolean isReady = server.awaitReady();
    if (isReady) {
      whenReady.run();
    }
    return isReady;
  }

  @Override
  public URI address() {
    return server.address();
  }

  @Override
  public Map<String, URI> endpointAddresses() {
    return server.endpointAddresses();
  }

  @Override
  public boolean runsDefaultControllers() {
    return server instanceof BinnacleServer withApi && withApi.runsDefaultControllers();
  }

  @Override
  public boolean awaitStop() throws InterruptedException {
    return server.awaitStop();
  }

  @Override
  public Optional<String> failure() {
    return server.failure();
  }

  @Override
  public void stop() {
    server.close();
  }
}
