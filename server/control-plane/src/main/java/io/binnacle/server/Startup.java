package io.binnacle.server;

import io.binnacle.apis.token.ExternalSigner;
import io.binnacle.cluster.formation.FencedBackend;
import io.binnacle.cluster.maintenance.LeadershipTransfer;
import io.binnacle.cluster.maintenance.MonitoredBackend;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.rotation.RotationParticipant;
import io.binnacle.cluster.upgrade.ApiUsage;
import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.server.bootstrap.ServerBootstrap;
import io.binnacle.server.doctor.KeyChecks;
import io.binnacle.server.doctor.PluginApiChecks;
import io.binnacle.server.doctor.StoredObjectChecks;
import io.binnacle.server.encryption.ConfiguredEncryption;
import io.binnacle.server.extension.ControllerChecks;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.formation.ServerFormation;
import io.binnacle.server.lifecycle.Gate;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.lifecycle.StartProgress;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.pki.CertificateRenewalTask;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.pki.ServerRotation;
import io.binnacle.server.pki.SharedStoreCa;
import io.binnacle.server.pki.StoredKeyRecords;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.runtime.FilePolling;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.FeatureCheck;
import io.binnacle.server.storage.GatedStore;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.server.storage.OpenStore;
import io.binnacle.server.storage.ServerLeadership;
import io.binnacle.server.storage.StartupErrors;
import io.binnacle.server.storage.StorageComponents;
import io.binnacle.server.storage.StoreLoader;
import io.binnacle.server.storage.StoreMaintenance;
import io.binnacle.server.storage.StoreOnlyData;
import io.binnacle.server.storage.StoreServices;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.PeerTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The order in which a server starts. Each step returns a value that later steps take.
///
/// There is no dependency injection framework, so the compiler checks the wiring and startup scans
/// no classes.
///
/// [#begin] runs on the caller's thread: it creates everything that needs no store, and listens.
/// [#finish] runs on a thread of its own, because the store may have to wait for other members. It
/// starts the store while [#begin] still wires the request pipeline, which saves time.
///
/// Requests arrive, and plugins start, before the store can be used. So they get a [Gate] instead
/// of the store, and only this class opens gates. A server with `--store-only` skips the steps of
/// the Kubernetes API; [ServerOrigin] has the differences of a fork.
final class Startup {
  private static final Logger LOG = LoggerFactory.getLogger(Startup.class);
  private static final Duration LEADERSHIP_TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final ServerOptions options;
  private final PluginRegistry plugins;
  private final ServerOrigin origin;
  private final ServerRuntime runtime;
  private final ApiUsage usage;

  /// Where the two threads meet.
  private final Gate<Frontend> listening = new Gate<>();

  /// Opens without a quorum, so that operators can find out why there is none.
  private final Gate<StoreServices> administration = new Gate<>();

  /// The readiness gate of everything that reads or writes API objects.
  private final Gate<OpenStore> openStore = new Gate<>();

  /// Stays closed if the server runs no controllers of plugins.
  private final Gate<ControllerManager> controllers = new Gate<>();

  private final Gate<PluginObjects> pluginObjects = new Gate<>();

  Startup(
      ServerOptions options, PluginRegistry plugins, ServerOrigin origin, ServerRuntime runtime) {
    this.options = options;
    this.plugins = plugins;
    this.origin = origin;
    this.runtime = runtime;
    this.usage = new ApiUsage(options.features());
  }

  /// Returns when the server listens and answers health checks.
  StartedParts begin() throws SpiException {
    LoopbackApi api =
        LoopbackApi.create(
            options.kubernetes().completeCatalog(),
            openStore.whenOpen().thenApply(OpenStore::objects),
            () -> openStore.current().map(open -> open.requests()::handleAsServer),
            runtime);
    ServerKeys keys = origin.openKeys(options, runtime);
    Optional<PeerTls> peers = ServerKeys.openPeers(options, runtime.clock());
    Extensions extensions =
        new Extensions(
            options,
            plugins,
            runtime,
            api,
            Optional.of(keys.tokenSigner()),
            peers.map(PeerNetwork.class::cast));
    closeAt(ShutdownStage.EXTENSIONS, extensions);
    if (!options.isStoreOnly()) {
      new ControllerChecks(options.controllers(), extensions).atStartup();
    }
    runtime
        .background()
        .start("file-watcher", new FilePolling(runtime.fileWatcher(), runtime.time()));
    if (keys.tokenSigner() instanceof ExternalSigner signer) {
      runtime.background().start("token-keys", signer::keepKeysCurrent);
    }
    StorageComponents store = createStore(extensions);

    runtime.lifecycle().finishInBackground(() -> finish(api, keys, extensions, store));

    Frontend frontend = createFrontend(api, keys, extensions, store);
    if (runtime.environment().listensAtStart()) {
      frontend.listen();
    }
    if (origin.ownsKeys()) {
      keys.reloadOnChange(peers, runtime.fileWatcher());
      closeAt(
          ShutdownStage.SERVICES,
          CertificateRenewalTask.start(
              options, runtime.metrics().meters("certificate"), runtime.time()));
    }
    runtime.hooks().markFinished(PostStartHook.FRONT_PROXY_CERTIFICATE);
    listening.open(frontend);
    return new StartedParts(options, runtime, api, keys, store, frontend, openStore::current);
  }

  /// Starts the store and everything that needs it. The server is ready when this returns.
  private void finish(
      LoopbackApi api, ServerKeys keys, Extensions extensions, StorageComponents store)
      throws SpiException, InterruptedException {
    if (options.peers().isPresent() || options.isStoreOnly()) {
      // Listen first: a server whose port is in use must not become a member.
      listening.await();
    }
    if (options.peers().isPresent() && (store.existed() || joins())) {
      // Before the quorum, so that `status` and `doctor` can tell what the server waits for.
      keys.writeAdminKubeconfig(options, listening.await().address());
    }
    store
        .formation()
        .ifPresent(own -> runtime.background().start("cluster-monitor", own.monitor()::run));
    Frontend frontend;
    StoreServices services;
    Optional<OpenStore> open = Optional.empty();
    try (StartProgress progress =
        new StartProgress("starting the store", store.leadership()::quorumFailure)) {
      options
          .maintenance()
          .backups()
          .ifPresent(
              backups ->
                  StoreMaintenance.backupBudget(options, backups, runtime.clock()).giveWay());
      extensions.startStore(store.backend());
      frontend = listening.await();
      checkStore(store);
      // A store with keys of etcd's clients and no objects counts as that of a store-only server,
      // so the first objects come first. Later starts serve these clients even without a quorum.
      if (options.isStoreOnly()
          || (store.etcd().isPresent() && StoreOnlyData.hasLocalObjects(store.backend().store()))) {
        startEtcdEndpoint(store);
      }
      services =
          StoreServices.create(
              options,
              plugins,
              runtime,
              api,
              store,
              new KeyChecks(
                  options,
                  keys.certificates().clientAuthorities(),
                  keys.certificates().tokenKeys()),
              new StoredObjectChecks(
                  api.catalog(), () -> openStore.current().map(OpenStore::objects)),
              new PluginApiChecks(
                  () -> openStore.current().map(OpenStore::pluginApis),
                  pluginObjects::current,
                  controllers::current),
              usage,
              other -> StartCheck.forRestart(other, plugins));
      administration.open(services);
      if (frontend.api().isPresent()) {
        progress.enter("loading the watch cache");
        open =
            Optional.of(loadObjects(api, keys, extensions, store, services, frontend.api().get()));
      } else {
        // Before the quorum, so that the command `status` can tell what the server waits for.
        keys.writeAdminKubeconfig(options, frontend.address());
        progress.enter("waiting for the store");
        store.awaitQuorum();
        checkKeys(store, keys);
      }
    }

    // Without the API there is no ConfigMap in which to publish CAs.
    RotationParticipant.Publisher caPublisher =
        open.isPresent() ? startApi(api, extensions, store, open.get(), frontend) : _ -> {};

    closeAt(ShutdownStage.SERVICES, StoreRetries.whileUnavailable(services.maintenance()::start));
    services
        .doctor()
        .start(open.map(OpenStore::controllers).orElse(List.of()), runtime.background());
    if (options.isStoreOnly()) {
      LOG.atInfo()
          .addKeyValue("address", frontend.address())
          .log("serving health checks and commands");
    } else if (runtime.environment().listensAtStart()) {
      keys.writeAdminKubeconfig(options, frontend.address());
    }
    store
        .rotation()
        .ifPresent(
            rotation -> rotation.start(runtime.background(), runtime.fileWatcher(), caPublisher));
  }

  private boolean joins() {
    return options.peers().filter(self -> self.entrance() instanceof Entrance.Join).isPresent();
  }

  /// Creates the store and the parts around it, and starts none of them.
  private StorageComponents createStore(Extensions extensions) throws SpiException {
    Optional<EtcdEndpointLifecycle> etcd = origin.openEtcdEndpoint(options, runtime);
    etcd.ifPresent(endpoint -> closeAt(ShutdownStage.SERVICES, endpoint));
    // Before the store creates files in the data directory.
    boolean existed = !options.ephemeral() && OfflineStore.exists(options.dataDirectory());
    StorageBackend backend =
        new MonitoredBackend(
            origin.createStore(options, extensions),
            runtime.metrics().meters("storage"),
            System::nanoTime);
    Optional<ServerFormation> formation = Optional.empty();
    // Servers that share a database are one cluster anyway.
    if (options.formation().isPresent() && backend.membership().isPresent()) {
      formation =
          Optional.of(
              new ServerFormation(
                  options, backend, OfflineStore.directory(options.dataDirectory()), existed));
      backend = new FencedBackend(backend, formation.get().monitor()::fence);
    }
    backend
        .membership()
        .map(membership -> new LeadershipTransfer(membership, LEADERSHIP_TRANSFER_TIMEOUT))
        .ifPresent(transfer -> closeAt(ShutdownStage.LEADERSHIP, transfer::run));
    StorageBackend observed = runtime.environment().storage().apply(backend);
    return new StorageComponents(
        backend,
        observed,
        new ServerLeadership(observed, options, plugins.plugins()),
        existed,
        ConfiguredEncryption.start(options, runtime, extensions),
        origin.ownsKeys()
            ? Optional.of(new ServerRotation(backend, options.dataDirectory(), runtime.time()))
            : Optional.empty(),
        formation,
        etcd);
  }

  /// Creates the handler of requests, and with it the extensions that the handler calls.
  private Frontend createFrontend(
      LoopbackApi api, ServerKeys keys, Extensions extensions, StorageComponents store)
      throws SpiException {
    GatedStore gated =
        new GatedStore(
            administration::current,
            openStore::current,
            new StartupErrors(store.observed(), System::nanoTime),
            store.formation().map(ServerFormation::endpoint));
    ApiListener listener = new ApiListener(options, runtime, keys, extensions);
    closeAt(ShutdownStage.BEFORE_DELAY, listener::announceShutdown);
    closeAt(ShutdownStage.LISTENER, listener);
    if (options.isStoreOnly()) {
      return new Frontend(
          listener, new StoreOnlyRequests(runtime, api, keys, store, gated), Optional.empty());
    }
    RequestComponents components =
        new RequestComponentsFactory(options, runtime, api, keys, extensions, store, gated)
            .create(listener::port, usage);
    return new Frontend(
        listener,
        new ApiRequestHandler(components.pipeline(), controllers::current, runtime.time()),
        Optional.of(components));
  }

  /// Stops a server whose keys or release do not fit the started store.
  private void checkStore(StorageComponents store) throws SpiException, InterruptedException {
    // `doctor` works only after these checks, and must explain a fence.
    StorageBackend backend =
        store.backend() instanceof FencedBackend fenced ? fenced.backend() : store.backend();
    Path data = options.dataDirectory();
    SharedStoreCa.enforce(backend, data, store.existed(), runtime.background());
    if (!options.isStoreOnly()) {
      FeatureCheck.requireKnown(backend);
    } else if (!StoreOnlyData.isMarked(data)) {
      StoreOnlyData.requireNoObjects(backend.store(), data);
      StoreOnlyData.mark(data);
    }
  }

  /// Waits for a quorum, and stops a server that lacks the keys with which the store was used.
  private void checkKeys(StorageComponents store, ServerKeys keys)
      throws SpiException, InterruptedException {
    // An external store outlives an ephemeral server.
    boolean isKept = !options.ephemeral() || store.backend().leadership().isPresent();
    if (isKept && origin.ownsKeys()) {
      new StoredKeyRecords(options, store.backend(), keys, store.encryption(), runtime.random())
          .enforce(runtime.background());
    }
  }

  /// Does nothing if the server has no etcd endpoint, or if it runs already.
  private void startEtcdEndpoint(StorageComponents store) throws SpiException {
    if (store.etcd().isPresent()) {
      UnaryOperator<Entry> decoder = stored -> store.encryption().get().decryptIfPossible(stored);
      store
          .etcd()
          .get()
          .start(
              store.backend(),
              options.isStoreOnly() ? Optional.empty() : Optional.of(decoder),
              runtime);
    }
  }

  /// Waits for a quorum, loads the watch cache, and opens the readiness gate.
  private OpenStore loadObjects(
      LoopbackApi api,
      ServerKeys keys,
      Extensions extensions,
      StorageComponents store,
      StoreServices services,
      RequestComponents requests)
      throws SpiException, InterruptedException {
    StoreLoader loader = new StoreLoader(options, runtime, api, extensions, store);
    loader.check(services);
    checkKeys(store, keys);
    OpenStore open = loader.load(services, requests);
    openStore.open(open);
    services.versions().orElseThrow().start(open.objects(), api.catalog());
    runtime
        .hooks()
        .markFinished(
            PostStartHook.INFORMERS,
            PostStartHook.CUSTOM_RESOURCES,
            PostStartHook.STORAGE_READINESS);
    return open;
  }

  /// Creates the system objects, loads the manifests, and starts the controllers.
  ///
  /// @return publishes the CAs of client certificates again during a rotation
  private RotationParticipant.Publisher startApi(
      LoopbackApi api,
      Extensions extensions,
      StorageComponents store,
      OpenStore open,
      Frontend frontend)
      throws SpiException, InterruptedException {
    ServerBootstrap bootstrap =
        new ServerBootstrap(options, runtime, api, extensions, open, frontend.listener().port());
    origin.createSystemObjects(bootstrap);
    startEtcdEndpoint(store);
    bootstrap.startKernelControllers();
    api.objects().awaitSynced();
    // After the server's own controllers, which serve CRDs, and before those of plugins.
    pluginObjects.open(bootstrap.installPlugins());
    ManifestLoader.load(options.manifests(), manifestTarget(options, api, store, open));
    Optional<ControllerManager> created = bootstrap.createControllerManager(pluginObjects.await());
    if (created.isPresent()) {
      ControllerManager manager = created.get();
      boolean isFirstRun = manager.isFirstRun();
      controllers.open(manager);
      runtime.background().start("controllers", manager::run, runtime.time());
      if (isFirstRun) {
        // Scripts go on at the ready line, and need the roles' rules, accounts and hollow nodes.
        manager.awaitIdle();
      }
    }
    return bootstrap.clientCas()::publish;
  }

  static ManifestLoader.Target manifestTarget(
      ServerOptions options, LoopbackApi api, StorageComponents store, OpenStore open) {
    return new ManifestLoader.Target(
        api::enabledCatalog,
        api.objects(),
        open.requests()::handleAsServer,
        store.backend(),
        options.controllers().includes(ControllerOptions.SERVICE_ACCOUNTS),
        options.maintenance().backupKey());
  }

  private void closeAt(ShutdownStage stage, AutoCloseable part) {
    runtime.lifecycle().closeAt(stage, part);
  }
}
