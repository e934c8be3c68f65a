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
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.lifecycle.LeaderTasks;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.lifecycle.PostStartHooks;
import io.binnacle.server.lifecycle.PostStartTasks;
import io.binnacle.server.lifecycle.StartProgress;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.OpenStore;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.Pki;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The steps of a start that follow the opening of the store: creates the system objects, and
/// starts the controllers. Confined to the thread that starts the server.
public final class ServerBootstrap {
  private final ServerOptions options;
  private final ServerRuntime runtime;
  private final LoopbackApi api;
  private final Extensions extensions;
  private final RequestComponents components;
  private final OpenStore storage;
  private final int port;
  private final DefaultServiceCidr addresses;
  private final SystemObjects systemObjects;
  private final ObjectReconciler reconciler;
  private final ClientCaPublisher clientCas;

  /// @param port the port of the server, which the Service `kubernetes` names
  public ServerBootstrap(
      ServerOptions options,
      ServerRuntime runtime,
      LoopbackApi api,
      Extensions extensions,
      OpenStore storage,
      int port) {
    this.options = options;
    this.runtime = runtime;
    this.api = api;
    this.extensions = extensions;
    this.components = storage.requests();
    this.storage = storage;
    this.port = port;
    this.addresses =
        new DefaultServiceCidr(components.ranges(), runtime.environment().finalizesObjects());
    this.systemObjects = new SystemObjects(components.ranges().getFirst().firstAddress(), port);
    this.reconciler = newReconciler(components::handleAsServer);
    this.clientCas =
        new ClientCaPublisher(
            components.keys().certificates().clientAuthorities(),
            components.keys().frontProxy(),
            reconciler,
            api.objects());
  }

  private ObjectReconciler newReconciler(Function<RawRequest, Response> pipeline) {
    return new ObjectReconciler(api.builtIn(), pipeline);
  }

  private ObjectReconciler fencedReconciler(WriteFence fence) {
    return newReconciler(fence.guard(components::handleAsServer));
  }

  /// Publishes the CAs of client certificates.
  public ClientCaPublisher clientCas() {
    return clientCas;
  }

  /// @param storedKinds the kinds whose system objects the store is known to have
  public void createSystemObjects(Set<String> storedKinds)
      throws SpiException, InterruptedException {
    PostStartHooks hooks = runtime.hooks();
    try (StartProgress progress =
        new StartProgress("creating the system objects", storage.leadership()::quorumFailure)) {
      reconciler.reconcile(addresses);
      reconciler.reconcile(new WithoutKinds(systemObjects, storedKinds));
      certifyServiceAddress();
      hooks.markFinished(
          PostStartHook.SYSTEM_NAMESPACES,
          PostStartHook.PRIORITY_CLASSES,
          PostStartHook.FLOW_CONTROL);
      clientCas.publish(Optional.empty());
      hooks.markFinished(PostStartHook.CLUSTER_AUTHENTICATION);
      reconciler.reconcile(new LegacyTokenTracking(runtime.clock()));
      hooks.markFinished(PostStartHook.LEGACY_TOKEN_TRACKING);
      reconciler.reconcile(
          new WithoutKinds(new BuiltInApiServices(api.builtIn().enabled()), storedKinds));
      hooks.markFinished(PostStartHook.LOCAL_REGISTRATION_COMPLETE);
      if (options.controllers().includes(ServerAddresses.READER)) {
        reconciler.reconcile(
            new ServerAddresses(
                storage.leadership().identity().name(), runtime.names().certificateNames()));
      }
      for (Extensions.NeededObjects needed : extensions.neededObjects()) {
        if (needed.plugin().isBuiltIn()) {
          progress.enter("creating the objects of plugins");
          reconciler.reconcile(new WithoutKinds(needed.objects(), storedKinds));
        }
      }
      hooks.markFinished(PostStartHook.ROLES);
    }
  }

  /// The Service `kubernetes` keeps its address if this server has another range than the cluster
  /// was created with. Pods connect to that address, so the certificate must have it.
  private void certifyServiceAddress() throws SpiException {
    Optional<String> stored =
        api.objects()
            .getCached(
                GroupVersionResource.core("services"), new ObjectKey("default", "kubernetes"))
            .flatMap(service -> service.text("spec", "clusterIP"))
            .filter(address -> !address.equals(systemObjects.serviceAddress()));
    if (stored.isPresent()) {
      List<String> names =
          new ArrayList<>(runtime.names().certificateNames(systemObjects.serviceAddress()));
      names.add(stored.get());
      // The server reloads the certificate.
      Pki.open(options.pkiDirectory(), names, runtime.clock());
    }
  }

  private record WithoutKinds(BootstrapObjects all, Set<String> kinds) implements BootstrapObjects {
    @Override
    public List<ObjectValue> bootstrapObjects() {
      return all.bootstrapObjects().stream()
          .filter(object -> !kinds.contains(object.text("kind").orElse("")))
          .toList();
    }

    @Override
    public ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
      return all.reconcile(wanted, existing);
    }
  }

  /// For a fork, which has the system objects of its origin.
  public void skipSystemObjects() {
    runtime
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
    runtime.background().start("client-authorities", () -> clientCas.run(runtime.time()));
    PostStartTasks tasks =
        new PostStartTasks(
            runtime.background(),
            runtime.hooks(),
            runtime.lifecycle()::isStopRequested,
            new ServerControllerRunner(runtime.featureMetrics().workQueues(), runtime.time()),
            runtime.time());
    LeaderTasks leader =
        storage.leadership().choosesLeader()
            ? LeaderTasks.fenced(tasks, storage.leadership().candidate())
            : LeaderTasks.unfenced(tasks);
    ObjectReconciler leaderReconciler = fencedReconciler(leader.fence());
    new KernelControllers(runtime, api, storage, reconciler, leaderReconciler, leader)
        .start(
            addresses, new Server(runtime.names().advertised().endpointAddress(), port), options);
    leader.start(
        "system-objects",
        new SystemObjectUpkeep(
                systemObjects, leaderReconciler, api.objects(), leader.isLeader(), runtime.time())
            ::run);
    components
        .limits()
        .start(leader, api.objects(), components::handleAsServer, leaderReconciler, runtime.time());
  }

  /// Applies the objects of the plugins in the folder, as far as the other servers allow it yet.
  /// Needs the server's own controllers, which serve CRDs.
  public PluginObjects installPlugins() throws SpiException, InterruptedException {
    PluginObjects objects =
        new PluginObjects(
            extensions.plugins().plugins(),
            new PluginObjects.Cluster(
                api::enabledCatalog,
                api.objects(),
                components::handleAsServer,
                storage.leadership().versions()));
    for (Extensions.NeededObjects needed : extensions.neededObjects()) {
      if (!needed.plugin().isBuiltIn()) {
        objects.add(needed.plugin(), needed.objects());
      }
    }
    objects.start();
    if (objects.hasPlugins()) {
      runtime.background().start("plugin-objects", objects::run);
    }
    return objects;
  }

  /// Returns the manager of the plugins' controllers, not started yet; empty if none runs.
  public Optional<ControllerManager> createControllerManager(PluginObjects pluginObjects)
      throws SpiException {
    ControllerDependencies dependencies =
        new ControllerDependencies(
            api.client(),
            api.objects()::followWhenServed,
            api.objects()::flush,
            runtime.featureMetrics().workQueues(),
            MemoryBudget.ofProcess().withOwnClients(),
            runtime.time());
    return new ControllerManagerFactory(
            extensions,
            api.catalog(),
            new ControllerCreator(extensions, api, components, pluginObjects))
        .create(
            storage,
            dependencies,
            storage.leadership().identity().name()
                + "_"
                + Integer.toHexString(components.keys().pki().clientCaPem().hashCode()));
  }
}
