package io.binnacle.server;

import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.server.bootstrap.ServerBootstrap;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.lifecycle.StartProgress;
import io.binnacle.server.pki.SharedStoreCa;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.FeatureCheck;
import io.binnacle.server.storage.NewlyEnforcedObjects;
import io.binnacle.server.storage.ServerStorage;
import io.binnacle.server.storage.StoreOnlyData;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageBackend;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

/// The second phase of startup: starts the store and everything that needs it. It runs on its own
/// thread, because the store may have to wait for other members.
final class StoreStartup {
  private final RunningComponents parts;
  private final ServerContext server;
  private final ServerOrigin origin;
  private final StorageComponents store;
  private final NewlyEnforcedObjects newlyEnforced;
  private final Future<RequestComponents> whenListening;
  private volatile Optional<ControllerManager> controllers = Optional.empty();

  /// @param whenListening completes when [ServerAssembly] has finished
  StoreStartup(
      RunningComponents parts,
      ServerOrigin origin,
      StorageComponents store,
      NewlyEnforcedObjects newlyEnforced,
      Future<RequestComponents> whenListening) {
    this.parts = parts;
    this.server = parts.context();
    this.origin = origin;
    this.store = store;
    this.newlyEnforced = newlyEnforced;
    this.whenListening = whenListening;
  }

  /// Returns when the server is ready.
  void run() throws SpiException, InterruptedException {
    if (server.options().peers().isPresent()) {
      // Listen first: a node whose port is in use must not become a member.
      awaitListening();
    }
    StorageBackend backend = store.backend();
    ServerStorage storage = store.storage();
    RequestComponents components;
    boolean startsEtcdEarly;
    try (StartProgress progress = new StartProgress("starting the store", storage::quorumFailure)) {
      server.extensions().startStore(backend);
      components = awaitListening();
      SharedStoreCa.enforce(backend, server.options().dataDirectory(), server.background());
      store.features().turnOn(new FeatureCheck(backend, progress::enter), store.encryption().get());
      // A store with keys of etcd's clients and no objects counts as that of a store-only node, so
      // the first objects come first. Later starts serve these clients even without a quorum.
      startsEtcdEarly = store.etcd().isPresent() && StoreOnlyData.hasLocalObjects(backend.store());
      if (startsEtcdEarly) {
        startEtcdEndpoint();
      }
      progress.enter("loading the watch cache");
      storage.open(components, store.etcd().map(EtcdEndpointLifecycle::quota), store.existed());
      server
          .hooks()
          .markFinished(
              PostStartHook.INFORMERS,
              PostStartHook.CUSTOM_RESOURCES,
              PostStartHook.STORAGE_READINESS);
    }
    ServerBootstrap bootstrap =
        new ServerBootstrap(server, components, storage, parts.listener().address().getPort());
    origin.createSystemObjects(bootstrap);
    if (!startsEtcdEarly) {
      startEtcdEndpoint();
    }
    startControllers(bootstrap);
    parts.add(storage.administration().startMaintenance());
    storage.startDoctor(components.nodeAuthorization().isEnabled());
    if (server.environment().listensAtStart()) {
      components.keys().writeAdminKubeconfig(server.options(), parts.listener().address());
    }
    store
        .rotation()
        .ifPresent(
            rotation ->
                rotation.start(
                    server.background(), server.fileWatcher(), bootstrap.authorities()::publish));
  }

  /// The manager of the plugins' controllers; empty while none runs.
  Optional<ControllerManager> controllers() {
    return controllers;
  }

  private RequestComponents awaitListening() throws InterruptedException {
    try {
      return whenListening.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void startEtcdEndpoint() throws SpiException {
    if (store.etcd().isPresent()) {
      UnaryOperator<Entry> decoder = stored -> store.encryption().get().decryptIfPossible(stored);
      store
          .etcd()
          .get()
          .start(
              store.backend(),
              Optional.of(decoder),
              server.memoryShortage(),
              server.metrics(),
              server.random());
    }
  }

  private void startControllers(ServerBootstrap bootstrap)
      throws SpiException, InterruptedException {
    bootstrap.startKernelControllers();
    newlyEnforced.log(server.client());
    server.objects().awaitSynced();
    ManifestStartup.run(server, store, awaitListening());
    Optional<ControllerManager> created = bootstrap.createControllerManager();
    if (created.isEmpty()) {
      return;
    }
    ControllerManager manager = created.get();
    boolean isFirstRun = manager.isFirstRun();
    controllers = created;
    server.background().start("controllers", manager::run, server.time());
    if (isFirstRun) {
      // Scripts go on at the ready line, and need the roles' rules, accounts and hollow nodes.
      manager.awaitIdle();
    }
  }
}
