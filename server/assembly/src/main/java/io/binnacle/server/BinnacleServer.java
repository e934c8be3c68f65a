package io.binnacle.server;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.audit.AuditLog;
import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.transport.http.HttpSettings;
import io.binnacle.transport.http.HttpTimeouts;
import io.binnacle.transport.tls.PeerTls;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The Binnacle server: creates and starts all its parts in order, and stops them in reverse order.
public final class BinnacleServer implements NodeServer {
  /// The user for requests of the program that runs the server.
  private static final UserInfo ADMIN =
      UserInfo.of("kubernetes-admin", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  private final ServerLifecycle lifecycle = new ServerLifecycle(this::stopParts);
  private final List<AutoCloseable> runningParts = new CopyOnWriteArrayList<>();
  private final ServerOptions options;
  private final ServerContext context;
  private final Optional<Origin> origin;
  private final PathHandler processPaths;
  private final ApiListener listener;
  private final NewlyEnforcedObjects newlyEnforced;

  private volatile @Nullable RequestPipeline pipeline;
  private volatile @Nullable ServerKeys keys;
  private volatile @Nullable StorageBackend store;
  private volatile @Nullable ServerStorage startedStorage;
  private volatile @Nullable ControllerManager controllers;
  private volatile Optional<EtcdEndpointLifecycle> etcd = Optional.empty();
  private volatile BooleanSupplier memoryIsShort = () -> false;

  private BinnacleServer(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      Optional<Origin> origin,
      PathHandler processPaths) {
    this.options = options;
    this.context = ServerContext.create(options, plugins, environment, lifecycle);
    this.origin = origin;
    this.processPaths = processPaths;
    this.listener = new ApiListener(context.names(), options.securePort(), this::handle);
    this.newlyEnforced =
        new NewlyEnforcedObjects(
            options.dataDirectory(),
            options.admission().stream().anyMatch(plugin -> plugin.name().equals("pod-security")));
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
        ErrorKind.UNAVAILABLE, "the server stopped while it was starting; its log says why");
  }

  /// Starts another server with the same options, keys and objects, and returns when it is ready.
  /// From then on, changes in one server do not affect the other.
  ///
  /// @throws StartException when it cannot start, or when the store cannot be copied
  public BinnacleServer fork(ServerEnvironment forkEnvironment)
      throws StartException, InterruptedException {
    ServerKeys ownKeys = keys;
    StorageBackend ownStore = store;
    if (ownKeys == null || ownStore == null || lifecycle.isStopRequested()) {
      throw StartException.stopped();
    }
    StorageBackend copy =
        ownStore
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
            Optional.of(new Origin(ownKeys, copy)),
            PathHandler.NONE));
  }

  /// The keys and the store with which a fork starts.
  ///
  /// @param store a copy of the original server's store, not started yet
  private record Origin(ServerKeys keys, StorageBackend store) {}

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
    return begin(options, plugins, environment, Optional.empty(), PathHandler.NONE);
  }

  /// See [NodeServer#begin(ServerOptions, PluginRegistry, PathHandler)].
  public static BinnacleServer begin(
      ServerOptions options, PluginRegistry plugins, PathHandler processPaths)
      throws StartException {
    return begin(options, plugins, ServerEnvironment.ofProcess(), Optional.empty(), processPaths);
  }

  private static BinnacleServer begin(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      Optional<Origin> origin,
      PathHandler processPaths)
      throws StartException {
    BinnacleServer server = new BinnacleServer(options, plugins, environment, origin, processPaths);
    server.lifecycle.begin(server::startRequestHandling);
    return server;
  }

  @Override
  public boolean awaitReady() throws StartException, InterruptedException {
    return lifecycle.awaitReady();
  }

  /// Starts everything that needs no store. The store and everything that needs it start on another
  /// thread.
  private void startRequestHandling() throws SpiException {
    List<ServiceIpRange> ranges = options.serviceRanges();
    ServerKeys serverKeys = openKeys(ranges.getFirst());
    Optional<PeerTls> peers = context.extensions().openPeers();
    if (options.etcd().isPresent() && origin.isEmpty()) {
      etcd =
          Optional.of(EtcdEndpointLifecycle.open(options, context.clock(), context.fileWatcher()));
      runningParts.add(etcd.get());
    }
    context.background().start("file-watcher", context.fileWatcher()::run);
    UnstartedStore unstarted = createStore();
    CompletableFuture<RequestComponents> whenListening = new CompletableFuture<>();
    lifecycle.finishInBackground(() -> startStoreAndDependents(unstarted, whenListening));

    RequestComponents components = createComponents(unstarted, serverKeys, ranges);
    context.client().setPipeline(components::handleAsServer);
    pipeline = components.pipeline();
    ServerCertificates certificates = serverKeys.certificates();
    listener.prepare(
        new HttpSettings(
            options.bindAddress(),
            options.securePort(),
            certificates.serving(),
            () -> context.extensions().clientAuthorities(certificates.clientAuthorities().get()),
            HttpSettings.LARGEST_BODY,
            HttpTimeouts.defaults()));
    if (context.environment().listensAtStart()) {
      listen();
    }
    if (origin.isEmpty()) {
      ServerCertificates.reloadOnChange(
          serverKeys.outboundTls(), serverKeys.frontProxy(), peers, context.fileWatcher());
      runningParts.add(
          CertificateRenewalTask.start(options, context.metrics().meters("certificate")));
    }
    context.hooks().markFinished(PostStartHook.FRONT_PROXY_CERTIFICATE);
    whenListening.complete(components);
  }

  private ServerKeys openKeys(ServiceIpRange primaryRange) throws SpiException {
    ServerKeys opened =
        origin.isPresent()
            ? origin.get().keys()
            : ServerKeys.open(
                options,
                context.names().certificateNames(primaryRange.firstAddress()),
                context.clock(),
                context.fileWatcher());
    keys = opened;
    context
        .extensions()
        .setTokenTrust(
            () ->
                new TokenTrust(
                    options.tokens().issuers(),
                    options.tokens().audiences(),
                    opened.certificates().tokenKeys().get().accepted()));
    return opened;
  }

  /// The store with the parts that are created around it.
  ///
  /// @param existed whether the data directory had a store before this start
  private record UnstartedStore(
      StorageBackend backend,
      boolean existed,
      FeatureSettings features,
      Supplier<Encryption> encryption,
      ServerStorage storage,
      ServerRotation rotation) {}

  private UnstartedStore createStore() throws SpiException {
    boolean existed = !options.ephemeral() && OfflineStore.exists(options.dataDirectory());
    StorageBackend backend =
        origin.isPresent()
            ? origin.get().store()
            : context.extensions().create(ExtensionPoint.STORAGE, options.storage());
    store = backend;
    FeatureSettings features = FeatureSettings.of(options);
    Supplier<Encryption> encryption = ConfiguredEncryption.start(context);
    ServerStorage storage =
        new ServerStorage(
            context.environment().storage().apply(backend),
            new ServerStorage.Dependencies(
                options,
                context.catalog(),
                context.objects(),
                context.client(),
                encryption,
                context.metrics(),
                context.time(),
                context.random()));
    startedStorage = storage;
    return new UnstartedStore(
        backend,
        existed,
        features,
        encryption,
        storage,
        new ServerRotation(backend, options.dataDirectory(), context.clock()));
  }

  private RequestComponents createComponents(
      UnstartedStore unstarted, ServerKeys serverKeys, List<ServiceIpRange> ranges)
      throws SpiException {
    RequestComponentsFactory factory =
        new RequestComponentsFactory(
            context,
            unstarted.storage(),
            serverKeys,
            listener::address,
            () -> memoryIsShort.getAsBoolean());
    Optional<AuditLog> auditLog = factory.openAuditLog();
    auditLog.ifPresent(runningParts::add);
    return factory.create(
        ranges,
        auditLog,
        unstarted.rotation()::noteClient,
        List.of(
            processPaths,
            unstarted.storage()::answerOperatorRequest,
            // A fork has a store of its own, but the keys of its origin.
            origin.isEmpty()
                ? unstarted.rotation().requestHandler(context.random())
                : PathHandler.NONE));
  }

  /// Starts the store and everything that needs it; returns when the server is ready.
  private void startStoreAndDependents(
      UnstartedStore unstarted, Future<RequestComponents> whenListening)
      throws SpiException, InterruptedException {
    if (options.peers().isPresent()) {
      // Listen first: a node whose port is in use must not become a member.
      await(whenListening);
    }
    StorageBackend backend = unstarted.backend();
    ServerStorage storage = unstarted.storage();
    RequestComponents components;
    boolean startsEtcdEarly;
    try (StartProgress progress = new StartProgress("starting the store", storage::quorumFailure)) {
      context.extensions().startStore(backend);
      components = await(whenListening);
      SharedStoreAuthority.enforce(backend, options.dataDirectory(), context.background());
      unstarted
          .features()
          .turnOn(new FeatureCheck(backend, progress::enter), unstarted.encryption().get());
      // A store with keys of etcd's clients and no objects counts as that of a store-only node, so
      // the first objects come first. Later starts serve these clients even without a quorum.
      startsEtcdEarly = etcd.isPresent() && StoreOnlyData.hasLocalObjects(backend.store());
      if (startsEtcdEarly) {
        startEtcdEndpoint(unstarted);
      }
      progress.enter("loading the watch cache");
      storage.open(components, etcd.map(EtcdEndpointLifecycle::quota), unstarted.existed());
      context
          .hooks()
          .markFinished(
              PostStartHook.INFORMERS,
              PostStartHook.CUSTOM_RESOURCES,
              PostStartHook.STORAGE_READINESS);
    }
    ServerBootstrap bootstrap =
        new ServerBootstrap(context, components, storage, address().getPort());
    if (origin.isEmpty()) {
      bootstrap.createSystemObjects();
    } else {
      bootstrap.skipSystemObjects();
    }
    if (!startsEtcdEarly) {
      startEtcdEndpoint(unstarted);
    }
    bootstrap.startKernelControllers();
    newlyEnforced.log(context.client());
    context.objects().awaitSynced();
    Optional<ControllerManager> manager = bootstrap.createControllerManager();
    if (manager.isPresent()) {
      startControllers(manager.get());
    }
    runningParts.add(storage.startMaintenance());
    if (context.environment().listensAtStart()) {
      components.keys().writeAdminKubeconfig(options, address());
    }
    if (origin.isEmpty()) {
      unstarted
          .rotation()
          .start(context.background(), context.fileWatcher(), bootstrap.authorities()::publish);
    }
  }

  private static RequestComponents await(Future<RequestComponents> whenListening)
      throws InterruptedException {
    try {
      return whenListening.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void startEtcdEndpoint(UnstartedStore unstarted) throws SpiException {
    if (etcd.isPresent()) {
      UnaryOperator<Entry> decoder =
          stored -> unstarted.encryption().get().decryptIfPossible(stored);
      etcd.get()
          .start(
              unstarted.backend(),
              Optional.of(decoder),
              () -> memoryIsShort.getAsBoolean(),
              context.metrics(),
              context.random());
    }
  }

  private void startControllers(ControllerManager manager) throws InterruptedException {
    boolean isFirstRun = manager.isFirstRun();
    controllers = manager;
    context.background().start("controllers", manager::run, context.time());
    if (isFirstRun) {
      // Scripts go on at the ready line, and need the roles' rules, accounts and hollow nodes.
      manager.awaitIdle();
    }
  }

  /// Listens for requests from the network, if the server does not yet.
  ///
  /// @return the URL of the server
  /// @throws SpiException when the address cannot be bound
  public URI listen() throws SpiException {
    if (lifecycle.isStopRequested()) {
      throw StartException.stopped();
    }
    listener.listen();
    return address();
  }

  /// Handles a request as if it came from the network.
  public Response handle(RawRequest request) {
    return reportRead(request, readyPipeline().handle(request));
  }

  /// Handles a request of the program that runs the server, as the administrator.
  public Response handleAsAdmin(RawRequest request) {
    return reportRead(request, readyPipeline().handleFromProgram(ADMIN, request));
  }

  private RequestPipeline readyPipeline() {
    RequestPipeline ready = pipeline;
    if (ready == null) {
      throw ApiErrors.unavailable(
          "the server is starting: it does not listen yet", ServerStorage.RETRY_SECONDS);
    }
    return ready;
  }

  /// Reports a successful read to the controllers, and returns the response.
  private Response reportRead(RawRequest request, Response response) {
    ControllerManager manager = controllers;
    if (manager != null && response.status() == 200 && request.method().equals("GET")) {
      manager.observeRead(request.path(), request.headers().first("user-agent").orElse(""));
    }
    return response;
  }

  /// Returns the administrator's kubeconfig for the server's [#address].
  public String adminKubeconfig() throws SpiException {
    ServerKeys own = keys;
    if (own == null) {
      throw new StartException(ErrorKind.UNAVAILABLE, "the server has not started");
    }
    return own.pki().adminKubeconfig(address().toString(), context.names().ownCertificateName());
  }

  @Override
  public URI address() {
    return listener.address();
  }

  @Override
  public Map<String, URI> endpointAddresses() {
    return etcd.map(EtcdEndpointLifecycle::addresses).orElse(Map.of());
  }

  @Override
  public long dataBytes() {
    ServerStorage storage = startedStorage;
    return storage == null ? 0 : storage.dataBytes();
  }

  @Override
  public void refuseDataWhen(BooleanSupplier memoryShortage) {
    memoryIsShort = memoryShortage;
  }

  @Override
  public boolean awaitStop() throws InterruptedException {
    return lifecycle.awaitStop();
  }

  /// Stops the server: refuses new requests, ends watches and finishes writes.
  @Override
  public void close() {
    lifecycle.stop();
  }

  private void stopParts() {
    ServerLifecycle.close(context.background());
    // First, so that no client can watch here again when its watch ends. An informer lists again if
    // its watch ends at once.
    ServerLifecycle.close(listener);
    ServerStorage storage = startedStorage;
    if (storage != null) {
      storage.endWatches();
    }
    List.copyOf(runningParts).reversed().forEach(ServerLifecycle::close);
    ServerLifecycle.close(context.objects());
    if (storage != null) {
      ServerLifecycle.close(storage);
    }
    context.extensions().close();
    context.metrics().close();
  }
}
