package io.binnacle.server.bootstrap;

import io.binnacle.aggregation.BuiltInApiServices;
import io.binnacle.apis.bootstrap.LegacyTokenTracking;
import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.apis.bootstrap.SystemObjectUpkeep;
import io.binnacle.apis.bootstrap.SystemObjects;
import io.binnacle.apis.networking.DefaultServiceCidr;
import io.binnacle.cluster.presence.MasterLeases.Server;
import io.binnacle.cluster.presence.ServerAddresses;
import io.binnacle.controllermanager.ControllerDependencies;
import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.controllermanager.ServerControllerRunner;
import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.lifecycle.LeaderTasks;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.lifecycle.PostStartHooks;
import io.binnacle.server.lifecycle.PostStartTasks;
import io.binnacle.server.lifecycle.StartProgress;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.storage.ServerStorage;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.SpiException;
import java.util.Optional;
import java.util.function.Function;

/// The steps of a start that follow the opening of the store: creates the system objects, and
/// starts the controllers. Confined to the thread that starts the server.
public final class ServerBootstrap {
  private final ServerContext server;
  private final RequestComponents components;
  private final ServerStorage storage;
  private final int port;
  private final DefaultServiceCidr addresses;
  private final SystemObjects systemObjects;
  private final ObjectReconciler reconciler;
  private final ClientCaPublisher authorities;

  /// @param storage an open store
  /// @param port the port of the server, which the Service `kubernetes` names
  public ServerBootstrap(
      ServerContext server, RequestComponents components, ServerStorage storage, int port) {
    this.server = server;
    this.components = components;
    this.storage = storage;
    this.port = port;
    this.addresses = new DefaultServiceCidr(components.ranges());
    this.systemObjects = new SystemObjects(components.ranges().getFirst().firstAddress(), port);
    this.reconciler = newReconciler(components::handleAsServer);
    this.authorities =
        new ClientCaPublisher(
            components.keys().certificates().clientAuthorities(),
            components.keys().frontProxy(),
            reconciler,
            server.objects());
  }

  private ObjectReconciler newReconciler(Function<RawRequest, Response> pipeline) {
    return new ObjectReconciler(server.builtIn(), pipeline, new ConcurrentSteps());
  }

  private ObjectReconciler fencedReconciler(WriteFence fence) {
    return newReconciler(fence.guard(components::handleAsServer));
  }

  /// Publishes the authorities of client certificates.
  public ClientCaPublisher authorities() {
    return authorities;
  }

  public void createSystemObjects() throws SpiException, InterruptedException {
    PostStartHooks hooks = server.hooks();
    try (StartProgress progress =
        new StartProgress("creating the system objects", storage::quorumFailure)) {
      reconciler.reconcile(addresses);
      reconciler.reconcile(systemObjects);
      hooks.markFinished(
          PostStartHook.SYSTEM_NAMESPACES,
          PostStartHook.PRIORITY_CLASSES,
          PostStartHook.FLOW_CONTROL);
      authorities.publish(Optional.empty());
      hooks.markFinished(PostStartHook.CLUSTER_AUTHENTICATION);
      reconciler.reconcile(new LegacyTokenTracking(server.clock()));
      hooks.markFinished(PostStartHook.LEGACY_TOKEN_TRACKING);
      reconciler.reconcile(new BuiltInApiServices(server.builtIn()));
      hooks.markFinished(PostStartHook.LOCAL_REGISTRATION_COMPLETE);
      if (server.options().controllers().includes(ServerAddresses.READER)) {
        reconciler.reconcile(
            new ServerAddresses(
                storage.leadership().identity().node(), server.names().certificateNames()));
      }
      for (BootstrapObjects wanted : server.extensions().bootstrapObjects()) {
        progress.enter("creating the objects of plugins");
        reconciler.reconcile(wanted);
      }
      hooks.markFinished(PostStartHook.ROLES);
    }
  }

  /// For a fork, which has the system objects of its origin.
  public void skipSystemObjects() {
    server
        .hooks()
        .markFinished(
            PostStartHook.SYSTEM_NAMESPACES,
            PostStartHook.PRIORITY_CLASSES,
            PostStartHook.FLOW_CONTROL,
            PostStartHook.CLUSTER_AUTHENTICATION,
            PostStartHook.LEGACY_TOKEN_TRACKING,
            PostStartHook.LOCAL_REGISTRATION_COMPLETE,
            PostStartHook.ROLES);
  }

  /// Starts the tasks that every server has, whichever plugins it runs.
  public void startKernelControllers() {
    server.background().start("client-authorities", authorities::run);
    PostStartTasks tasks =
        new PostStartTasks(
            server.background(),
            server.hooks(),
            server.lifecycle()::isStopRequested,
            new ServerControllerRunner(server.featureMetrics().workQueues(), server.time()),
            server.time());
    LeaderTasks leader =
        storage.leadership().choosesLeader()
            ? LeaderTasks.fenced(tasks, storage.leadership().candidate())
            : LeaderTasks.unfenced(tasks);
    ObjectReconciler leaderReconciler = fencedReconciler(leader.fence());
    new KernelControllers(
            server.catalog(),
            server.objects(),
            storage,
            new FencedClients(server.objects(), components),
            reconciler,
            leaderReconciler,
            leader,
            server.time(),
            server.random())
        .start(
            addresses,
            new Server(server.names().advertised().endpointAddress(), port),
            components.aggregation(),
            server.environment().runsNamespaceController(),
            !server.options().controllers().isEmpty());
    leader.start(
        "system-objects",
        new SystemObjectUpkeep(
                systemObjects, leaderReconciler, server.objects(), leader.isLeader(), server.time())
            ::run);
    components
        .limits()
        .start(
            leader, server.objects(), components::handleAsServer, leaderReconciler, server.time());
  }

  /// Returns the manager of the plugins' controllers, not started yet; empty if none runs.
  public Optional<ControllerManager> createControllerManager() throws SpiException {
    ControllerDependencies dependencies =
        new ControllerDependencies(
            server.client(),
            new FencedClients(server.objects(), components),
            server.objects()::followWhenServed,
            (wanted, fence) -> fencedReconciler(fence).reconcile(wanted),
            server.featureMetrics().workQueues(),
            server.time());
    return new ControllerManagerFactory(server.plugins(), server.extensions(), server.catalog())
        .create(
            server.options().controllers(),
            storage,
            dependencies,
            storage.leadership().identity().node()
                + "_"
                + Integer.toHexString(components.keys().pki().clientCaPem().hashCode()));
  }
}
