package io.binnacle.server;

import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A server with the Kubernetes API, as the program that runs it sees it. [ServerAssembly] and
/// [StoreStartup] start its parts, and [RunningComponents] stops them. Thread-safe.
public final class BinnacleServer implements NodeServer {
  private final RunningComponents parts;
  private final ServerContext context;
  private final ServerKeys keys;
  private final StorageComponents store;
  private final ApiRequestHandler requests;

  private BinnacleServer(RunningComponents parts, ServerAssembly.Result assembled) {
    this.parts = parts;
    this.context = parts.context();
    this.keys = assembled.keys();
    this.store = assembled.store();
    this.requests = assembled.requests();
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
    ServerOptions options = context.options();
    if (context.lifecycle().isStopRequested()) {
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
            context.plugins(),
            forkEnvironment,
            new ServerOrigin.Fork(keys, copy),
            PathHandler.NONE));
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
    return begin(options, plugins, environment, new ServerOrigin.Configured(), PathHandler.NONE);
  }

  /// See [NodeServer#begin(ServerOptions, PluginRegistry, PathHandler)].
  public static BinnacleServer begin(
      ServerOptions options, PluginRegistry plugins, PathHandler processPaths)
      throws StartException {
    return begin(
        options,
        plugins,
        ServerEnvironment.ofProcess(),
        new ServerOrigin.Configured(),
        processPaths);
  }

  private static BinnacleServer begin(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      ServerOrigin origin,
      PathHandler processPaths)
      throws StartException {
    RunningComponents parts = new RunningComponents(options, plugins, environment);
    ServerAssembly assembly = new ServerAssembly(parts, origin, processPaths);
    return new BinnacleServer(parts, parts.context().lifecycle().begin(assembly::run));
  }

  @Override
  public boolean awaitReady() throws StartException, InterruptedException {
    return context.lifecycle().awaitReady();
  }

  /// Listens for requests from the network, if the server does not yet.
  ///
  /// @return the URL of the server
  /// @throws SpiException when the address cannot be bound
  public URI listen() throws SpiException {
    return parts.listen();
  }

  /// Handles a request as if it came from the network.
  public Response handle(RawRequest request) {
    return requests.handle(request);
  }

  /// Handles a request of the program that runs the server, as the administrator.
  public Response handleAsAdmin(RawRequest request) {
    return requests.handleAsAdmin(request);
  }

  /// Returns the administrator's kubeconfig for the server's [#address].
  public String adminKubeconfig() throws SpiException {
    return keys.pki().adminKubeconfig(address().toString(), context.names().ownCertificateName());
  }

  /// Whether the controllers that no setting selects run: not in a cluster that a release without
  /// controllers created.
  public boolean runsDefaultControllers() {
    return store.storage().follows(ClusterDefault.CONTROLLERS);
  }

  @Override
  public URI address() {
    return parts.listener().address();
  }

  @Override
  public Map<String, URI> endpointAddresses() {
    return store.etcd().map(EtcdEndpointLifecycle::addresses).orElse(Map.of());
  }

  @Override
  public long dataBytes() {
    return store.storage().dataBytes();
  }

  @Override
  public void refuseDataWhen(BooleanSupplier memoryShortage) {
    context.memoryShortage().setCondition(memoryShortage);
  }

  @Override
  public boolean awaitStop() throws InterruptedException {
    return context.lifecycle().awaitStop();
  }

  @Override
  public Optional<String> failure() {
    return context.lifecycle().failure();
  }

  /// Stops the server: refuses new requests, ends watches and finishes writes.
  @Override
  public void close() {
    context.lifecycle().stop();
  }
}
