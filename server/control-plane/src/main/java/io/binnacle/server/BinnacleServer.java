package io.binnacle.server;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.observability.analysis.traffic.TrafficTap;
import io.binnacle.server.lifecycle.ServerLifecycle;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.lifecycle.StallWatchdog;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.pki.IssuedKeys;
import io.binnacle.server.runtime.HostProcess;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.VersionMismatchException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server, as the program that runs it sees it. [Startup] has the order in which its parts start,
/// and [ShutdownStage] the order in which they stop. Thread-safe.
public final class BinnacleServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BinnacleServer.class);

  private final PluginRegistry plugins;
  private final ServerEnvironment environment;
  private final HostProcess process;
  private final ServerOrigin origin;

  /// Replaced before the server is ready if the store has another Kubernetes version.
  private volatile StartedParts parts;

  /// Guarded by this.
  private boolean closed;

  private BinnacleServer(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      HostProcess process,
      ServerOrigin origin)
      throws StartException {
    this.plugins = plugins;
    this.environment = environment;
    this.process = process;
    this.origin = origin;
    this.parts = beginParts(options);
  }

  /// Wires and begins to start the parts of this server.
  private StartedParts beginParts(ServerOptions options) throws StartException {
    ServerRuntime runtime = ServerRuntime.create(options, environment, process);
    origin.webhookRedirects().forEach(runtime.localProcesses()::redirect);
    return runtime.lifecycle().begin(new Startup(options, plugins, origin, runtime)::begin);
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
    return start(options, plugins, environment, new ServerOrigin.Configured());
  }

  /// Waits until the server is ready, and stops it if this thread is interrupted before.
  static BinnacleServer start(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      ServerOrigin origin)
      throws StartException, InterruptedException {
    BinnacleServer server =
        new BinnacleServer(options, plugins, environment, HostProcess.SHARED, origin);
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
    return prepareFork(forkEnvironment).start();
  }

  /// A fork whose store is copied, and that costs nothing more until it is started, at most once.
  @FunctionalInterface
  public interface PreparedFork {
    BinnacleServer start() throws StartException, InterruptedException;
  }

  /// Returns a [fork][#fork(ServerEnvironment)] with the present objects, to start later.
  public PreparedFork prepareFork(ServerEnvironment forkEnvironment) throws StartException {
    ServerOptions options = parts.options();
    ServerOrigin copy =
        new ServerOrigin.Fork(
            parts.keys(),
            forkStore(forkEnvironment.time()),
            HashTables.copyOf(localProcesses().redirects()));
    return () -> start(options, plugins, forkEnvironment, copy);
  }

  /// Starts a server on a copy of this one's store, as a restart with other options and plugins
  /// would. Returns when it is ready.
  ///
  /// @param options must have this server's data directory, with its keys
  public BinnacleServer fork(
      ServerOptions options, PluginRegistry otherPlugins, ServerEnvironment forkEnvironment)
      throws SpiException, InterruptedException {
    IssuedKeys keys = IssuedKeys.open(options, Clock.systemUTC());
    ServerOrigin copy =
        new ServerOrigin.FromTemplate(keys, forkStore(forkEnvironment.time()), Set.of());
    return start(options, otherPlugins, forkEnvironment, copy);
  }

  public Path dataDirectory() {
    return parts.options().dataDirectory();
  }

  public TrafficTap traffic() {
    return parts.api().traffic();
  }

  public LocalProcesses localProcesses() {
    return parts.runtime().localProcesses();
  }

  /// Returns a template for more clusters like this one. This must be a new cluster that is ready,
  /// and that neither manifests nor clients have written to.
  ///
  /// @throws SpiException when the store cannot be copied
  public ServerTemplate template() throws SpiException {
    return ServerTemplate.of(parts.options(), plugins, forkStore(System::nanoTime));
  }

  private StorageBackend forkStore(Ticker ticker) throws StartException {
    if (parts.lifecycle().isStopRequested()) {
      throw StartException.stopped();
    }
    String name = parts.options().storage().name();
    return parts
        .store()
        .backend()
        .fork(ticker)
        .orElseThrow(
            () ->
                new StartException(
                    ErrorKind.CALLER, "the store \"" + name + "\" cannot be forked"));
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
    return new BinnacleServer(
        options, plugins, environment, HostProcess.SHARED, new ServerOrigin.Configured());
  }

  /// Does the same for a server that has its process for itself.
  public static BinnacleServer begin(
      ServerOptions options, PluginRegistry plugins, HostProcess process) throws StartException {
    return new BinnacleServer(
        options, plugins, ServerEnvironment.ofProcess(), process, new ServerOrigin.Configured());
  }

  /// Waits until the server is ready. If its store turns out to have another Kubernetes version,
  /// this method starts all parts again for that version, so a free port may change until it
  /// returns.
  ///
  /// @return false when it was stopped before
  /// @throws StartException when it cannot start; all its parts are stopped then
  public boolean awaitReady() throws StartException, InterruptedException {
    while (true) {
      StartedParts awaited = parts;
      try {
        return awaited.lifecycle().awaitReady();
      } catch (StartException e) {
        if (!(e.getCause() instanceof VersionMismatchException mismatch)) {
          throw e;
        }
        if (!startAgain(awaited, mismatch.recorded())) {
          return false;
        }
      }
    }
  }

  /// @return false if the server is closed
  private synchronized boolean startAgain(StartedParts stopped, KubernetesRelease recorded)
      throws StartException {
    // Another waiting thread may have been first.
    if (!closed && parts.equals(stopped)) {
      LOG.atInfo()
          .addKeyValue("version", recorded)
          .log("starting again with the Kubernetes version of the store");
      try {
        // The warnings so far were about another version.
        Consumer<String> warnings =
            warning ->
                LOG.atWarn()
                    .addKeyValue("warning", warning)
                    .log("ignoring an item of --feature-gates or --runtime-config");
        parts = beginParts(stopped.options().forRelease(recorded, warnings));
      } catch (SpiException e) {
        throw StartException.of(e);
      }
    }
    return !closed;
  }

  /// Listens for requests from the network, if the server does not yet.
  ///
  /// @return the URL of the server
  /// @throws SpiException when the address cannot be bound
  public URI listen() throws SpiException {
    if (parts.lifecycle().isStopRequested()) {
      throw StartException.stopped();
    }
    parts.frontend().listen();
    return address();
  }

  /// Handles a request as if it came from the network.
  public Response handle(RawRequest request) {
    return parts.frontend().requests().handle(request);
  }

  /// Handles a request of the program that runs the server, as the administrator.
  public Response handleAsAdmin(RawRequest request) {
    return parts.frontend().requests().handleAsAdmin(request);
  }

  /// Returns a ready server as the target of further manifests.
  public ManifestLoader.Target manifestTarget() {
    return Startup.manifestTarget(
        parts.options(), parts.api(), parts.store(), parts.openStore().get().orElseThrow());
  }

  /// Returns the administrator's kubeconfig for the server's [#address].
  public String adminKubeconfig() throws SpiException {
    return parts
        .keys()
        .pki()
        .adminKubeconfig(address().toString(), parts.runtime().names().ownCertificateName());
  }

  /// The Kubernetes version of a ready server, which may be that of its store.
  public KubernetesRelease kubernetesRelease() {
    return parts.options().release();
  }

  /// The URL of the server.
  public URI address() {
    return parts.frontend().address();
  }

  /// The URLs of the etcd endpoint by the names of their protocols; none if it does not run.
  public Map<String, URI> endpointAddresses() {
    return parts.store().etcd().map(EtcdEndpointLifecycle::addresses).orElse(Map.of());
  }

  /// The size of keys and values in the store, in bytes; 0 while it is unknown.
  public long dataBytes() {
    try {
      return parts.store().backend().maintenance().status().bytesInUse();
    } catch (StorageException unavailable) {
      return 0;
    }
  }

  /// Watches a ready server for stalls until it stops.
  ///
  /// @param exit ends the process with a reason, if a stall lasts
  public void startWatchdog(Consumer<String> exit) {
    parts.lifecycle().closeAt(ShutdownStage.BACKGROUND_TASKS, StallWatchdog.start(parts, exit));
  }

  /// Waits until the server has stopped.
  ///
  /// @return true after [#close], false after a failure
  public boolean awaitStop() throws InterruptedException {
    return parts.lifecycle().awaitStop();
  }

  /// Returns the reason of the fatal error that has stopped the server.
  public Optional<String> failure() {
    return parts.lifecycle().failure();
  }

  /// Whether [#close] is waiting for clients, which it limits by itself.
  public boolean isDraining() {
    return parts.lifecycle().isDraining();
  }

  /// Stops the server: refuses new requests, ends watches and finishes writes.
  @Override
  public void close() {
    tryClose();
  }

  /// The same, but returns false if it has abandoned a part after [ServerLifecycle#STOP_TIMEOUT].
  public boolean tryClose() {
    synchronized (this) {
      closed = true;
    }
    return parts.lifecycle().stop();
  }
}
