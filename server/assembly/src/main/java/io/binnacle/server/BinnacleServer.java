package io.binnacle.server;

import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerNames;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.lifecycle.ServerLifecycle;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.runtime.HostProcess;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.OpenStore;
import io.binnacle.server.storage.StorageComponents;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A server, as the program that runs it sees it. [Startup] has the order in which its parts start,
/// and [ShutdownStage] the order in which they stop. Thread-safe.
public final class BinnacleServer implements AutoCloseable {
  private final ServerOptions options;
  private final PluginRegistry plugins;
  private final ServerNames names;
  private final ServerLifecycle lifecycle;
  private final ServerKeys keys;
  private final StorageComponents store;
  private final Frontend frontend;
  private final Supplier<Optional<OpenStore>> openStore;

  BinnacleServer(
      ServerOptions options,
      PluginRegistry plugins,
      ServerRuntime runtime,
      ServerKeys keys,
      StorageComponents store,
      Frontend frontend,
      Supplier<Optional<OpenStore>> openStore) {
    this.options = options;
    this.plugins = plugins;
    this.names = runtime.names();
    this.lifecycle = runtime.lifecycle();
    this.keys = keys;
    this.store = store;
    this.frontend = frontend;
    this.openStore = openStore;
  }

  /// Starts a server and returns when it is ready.
  ///
  /// @throws StartException when it cannot start; everything is stopped then
  public static BinnacleServer start(ServerOptions options, PluginRegistry plugins)
      throws StartException, InterruptedException {
    return start(options, plugins, ServerEnvironment.ofProcess());
  }

  /// Starts a server within another program and returns when it is ready.
  ///
  /// @throws StartException when it cannot start; everything is stopped then
  public static BinnacleServer start(
      ServerOptions options, PluginRegistry plugins, ServerEnvironment environment)
      throws StartException, InterruptedException {
    return awaitStart(begin(options, plugins, environment));
  }

  /// Waits until a server is ready, and stops it if this thread is interrupted before.
  private static BinnacleServer awaitStart(BinnacleServer server)
      throws StartException, InterruptedException {
    try {
      // A server that is ready already would not make the wait notice the interrupt.
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (server.awaitReady()) {
        return server;
      }
    } catch (InterruptedException e) {
      server.close();
      throw e;
    }
    throw new StartException(
        ErrorKind.UNAVAILABLE, "the server stopped during startup; see its log for the reason");
  }

  /// Starts another server with the same options, keys and objects, and returns when it is ready.
  /// From then on, changes in one server do not affect the other.
  ///
  /// @throws StartException when it cannot start, or when the store cannot be copied
  public BinnacleServer fork(ServerEnvironment forkEnvironment)
      throws StartException, InterruptedException {

    if (lifecycle.isStopRequested()) {
      throw StartException.stopped();
    }
    StorageBackend copy =
        store
            .backend()
            .fork(forkEnvironment.time())
            .orElseThrow(
                () ->
                    new StartException(
                        ErrorKind.CALLER,
                        "the store \"" + options.storage().name() + "\" cannot be forked"));
    return awaitStart(
        begin(
            options,
            plugins,
            forkEnvironment,
            HostProcess.SHARED,
            new ServerOrigin.Fork(keys, copy)));
  }

  /// Begins to start a server and returns when it listens and answers health checks. It is ready
  /// only when its store is, and the store may have to wait for other members to start.
  ///
  /// @throws StartException when it cannot start; all its parts are stopped then
  public static BinnacleServer begin(ServerOptions options, PluginRegistry plugins)
      throws StartException {
    return begin(options, plugins, ServerEnvironment.ofProcess());
  }

  /// Does the same within another program.
  public static BinnacleServer begin(
      ServerOptions options, PluginRegistry plugins, ServerEnvironment environment)
      throws StartException {
    return begin(options, plugins, environment, HostProcess.SHARED, new ServerOrigin.Configured());
  }

  /// Does the same for a server that has its process for itself.
  public static BinnacleServer begin(
      ServerOptions options, PluginRegistry plugins, HostProcess process) throws StartException {
    return begin(
        options, plugins, ServerEnvironment.ofProcess(), process, new ServerOrigin.Configured());
  }

  private static BinnacleServer begin(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      HostProcess process,
      ServerOrigin origin)
      throws StartException {
    ServerRuntime runtime = ServerRuntime.create(options, environment, process);
    return runtime.lifecycle().begin(new Startup(options, plugins, origin, runtime)::begin);
  }

  /// Waits until the server is ready.
  ///
  /// @return false when it was stopped before
  /// @throws StartException when it cannot start; all its parts are stopped then
  public boolean awaitReady() throws StartException, InterruptedException {
    return lifecycle.awaitReady();
  }

  /// Listens for requests from the network, if the server does not yet.
  ///
  /// @return the URL of the server
  /// @throws SpiException when the address cannot be bound
  public URI listen() throws SpiException {
    if (lifecycle.isStopRequested()) {
      throw StartException.stopped();
    }
    frontend.listen();
    return address();
  }

  /// Handles a request as if it came from the network.
  public Response handle(RawRequest request) {
    return frontend.requests().handle(request);
  }

  /// Handles a request of the program that runs the server, as the administrator.
  public Response handleAsAdmin(RawRequest request) {
    return frontend.requests().handleAsAdmin(request);
  }

  /// Returns the administrator's kubeconfig for the server's [#address].
  public String adminKubeconfig() throws SpiException {
    return keys.pki().adminKubeconfig(address().toString(), names.ownCertificateName());
  }

  /// Whether a ready server runs the controllers that no setting selects: not in a cluster that a
  /// release without controllers created.
  public boolean runsDefaultControllers() {
    return openStore.get().filter(open -> open.follows(ClusterDefault.CONTROLLERS)).isPresent();
  }

  /// The URL of the server.
  public URI address() {
    return frontend.address();
  }

  /// The URLs of the etcd endpoint by the names of their protocols; none if it does not run.
  public Map<String, URI> endpointAddresses() {
    return store.etcd().map(EtcdEndpointLifecycle::addresses).orElse(Map.of());
  }

  /// The size of keys and values in the store, in bytes; 0 while it is unknown.
  public long dataBytes() {
    try {
      return store.backend().maintenance().status().bytesInUse();
    } catch (StorageException unavailable) {
      return 0;
    }
  }

  /// Waits until the server has stopped.
  ///
  /// @return true after [#close], false after a failure
  public boolean awaitStop() throws InterruptedException {
    return lifecycle.awaitStop();
  }

  /// Returns the reason of the fatal error that has stopped the server.
  public Optional<String> failure() {
    return lifecycle.failure();
  }

  /// Stops the server: refuses new requests, ends watches and finishes writes.
  @Override
  public void close() {
    lifecycle.stop();
  }
}
