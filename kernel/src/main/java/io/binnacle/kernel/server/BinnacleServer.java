package io.binnacle.kernel.server;

import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.admission.AdmissionObjectConverter;
import io.binnacle.kernel.aggregation.ApiAggregator;
import io.binnacle.kernel.audit.AuditLog;
import io.binnacle.kernel.audit.AuditLogFactory;
import io.binnacle.kernel.bootstrap.LegacyTokenTracking;
import io.binnacle.kernel.bootstrap.ObjectReconciler;
import io.binnacle.kernel.bootstrap.SystemObjects;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.client.LoopbackClient;
import io.binnacle.kernel.controller.ControllerDependencies;
import io.binnacle.kernel.controller.ControllerManager;
import io.binnacle.kernel.discovery.DiscoveryHandler;
import io.binnacle.kernel.discovery.OpenApiHandler;
import io.binnacle.kernel.discovery.ServerVersion;
import io.binnacle.kernel.encryption.Encryption;
import io.binnacle.kernel.encryption.EncryptionFactory;
import io.binnacle.kernel.encryption.KeyService;
import io.binnacle.kernel.error.ApiErrors;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.file.FileWatcher;
import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthReporter;
import io.binnacle.kernel.health.LogHealthCheck;
import io.binnacle.kernel.http.HttpServer;
import io.binnacle.kernel.http.HttpSettings;
import io.binnacle.kernel.http.HttpTimeouts;
import io.binnacle.kernel.http.RequestHandler;
import io.binnacle.kernel.metrics.ConfigurationMetrics;
import io.binnacle.kernel.metrics.HealthcheckMetrics;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.operation.StatusRendering;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.registry.MasterLeases.Server;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.request.AuditIds;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.servicecidr.DefaultServiceCidr;
import io.binnacle.kernel.strategy.ServiceIpRange;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.tls.ClientCertificates;
import io.binnacle.kernel.tls.PeerTls;
import io.binnacle.kernel.token.IssuerDiscovery;
import io.binnacle.kernel.ui.FiguresHandler;
import io.binnacle.kernel.ui.PageHandler;
import io.binnacle.kernel.webhook.CertificateDefectReporter;
import io.binnacle.kernel.webhook.EndpointServiceResolver;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.encryption.KeyManagement;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageBackend;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The Binnacle server: creates and starts all its parts in order, and stops them in reverse order.
public final class BinnacleServer implements NodeServer {
  /// The port that objects such as the Service `kubernetes` name until the server has chosen a free
  /// port.
  private static final int DEFAULT_PORT = 6443;

  /// The user for the server's own requests.
  private static final UserInfo SELF =
      UserInfo.of("system:apiserver", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  /// The user for requests of the program that runs the server.
  private static final UserInfo ADMIN =
      UserInfo.of("kubernetes-admin", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  private final ServerOptions options;
  private final ServerNames names;
  private final Metrics metrics = new Metrics();
  private final HealthcheckMetrics sliMetrics = new HealthcheckMetrics();
  private final FileWatcher fileWatcher = new FileWatcher(metrics.meters("file"));
  private final PostStartHooks hooks = new PostStartHooks();
  private final ServerEnvironment environment;
  private final Optional<Origin> origin;
  private final PathHandler processPaths;
  private final ServerTime time;
  private final Clock clock;
  private final RandomGenerator random = new SecureRandom();
  private final LiveCatalog catalog = new LiveCatalog();

  /// The built-in resources, which never change.
  private final ResourceCatalog builtIn = catalog.get();

  private final CachedObjectReader objects;
  private final LoopbackClient client;
  private final PluginRegistry plugins;
  private final Extensions extensions;
  private final List<AutoCloseable> runningParts = new ArrayList<>();
  private final BackgroundTasks background = new BackgroundTasks();
  private final ServerLifecycle lifecycle = new ServerLifecycle(this::stopParts);

  private volatile RequestHandler requestHandler = BinnacleServer::refuseEarlyRequest;
  private volatile RequestHandler adminHandler = BinnacleServer::refuseEarlyRequest;
  private volatile @Nullable ServerKeys keys;
  private volatile @Nullable StorageBackend store;
  private volatile @Nullable ServerStorage startedStorage;
  private volatile @Nullable ControllerManager controllers;
  private volatile Optional<EtcdEndpointLifecycle> etcd = Optional.empty();
  private volatile BooleanSupplier memoryIsShort = () -> false;

  private final NewlyEnforcedObjects newlyEnforced;
  private final RequestLimits limits;

  /// The settings for [#listen]; null until the server can handle requests, and after its stop.
  private @Nullable HttpSettings httpSettings;

  private @Nullable HttpServer http;

  /// The URL where the server listens; before it listens, the one in its objects.
  private volatile URI address;

  private BinnacleServer(
      ServerOptions options,
      PluginRegistry plugins,
      ServerEnvironment environment,
      Optional<Origin> origin,
      PathHandler processPaths) {
    this.options = options;
    this.processPaths = processPaths;
    this.environment = environment;
    this.origin = origin;
    this.time = environment.time();
    this.clock = time.clock();
    this.objects = new CachedObjectReader(catalog, time);
    this.client = new LoopbackClient(objects);
    this.names = new ServerNames(options);
    this.address = names.url(options.securePort() == 0 ? DEFAULT_PORT : options.securePort());
    this.plugins = plugins;
    this.extensions =
        new Extensions(
            options, plugins, environment, random, metrics, client, fileWatcher, lifecycle::fail);
    this.limits =
        new RequestLimits(
            options.flowControl(),
            new CachedCollectionSizes(catalog, this::cached),
            metrics.flowControl());
    this.newlyEnforced =
        new NewlyEnforcedObjects(
            options.dataDirectory(),
            options.admission().stream().anyMatch(plugin -> plugin.name().equals("pod-security")));
    catalog.onChange(objects::wakeWatches);
    metrics.showVersion(ServerVersion.labels());
  }

  /// Returns the objects of a resource that are in memory; empty while the store is not open.
  private Optional<ResourceSnapshot> cached(ResourceDefinition resource) {
    ServerStorage storage = startedStorage;
    return storage == null ? Optional.empty() : storage.cached(resource);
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
      throw new StartException(ErrorKind.UNAVAILABLE, "the server has stopped");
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
            plugins,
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
  static BinnacleServer begin(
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
    List<ServiceIpRange> ranges = serviceRanges(options);
    ServerKeys serverKeys =
        origin.isPresent()
            ? origin.get().keys()
            : ServerKeys.open(
                options,
                names.certificateNames(ranges.getFirst().firstAddress()),
                clock,
                fileWatcher);
    keys = serverKeys;
    ServerCertificates certificates = serverKeys.certificates();
    extensions.setTokenTrust(
        () ->
            new TokenTrust(
                options.tokens().issuers(),
                options.tokens().audiences(),
                certificates.tokenKeys().get().accepted()));
    Optional<PeerTls> peers = extensions.openPeers();
    if (options.etcd().isPresent() && origin.isEmpty()) {
      etcd = Optional.of(EtcdEndpointLifecycle.open(options, clock, fileWatcher));
      runningParts.add(etcd.get());
    }
    boolean hadStore = !options.ephemeral() && OfflineStore.exists(options.dataDirectory());
    // The log goes to standard error.
    LogHealthCheck logCheck = new LogHealthCheck(() -> System.err.flush(), System::nanoTime);
    background.start("log-check", logCheck::run);
    background.start("file-watcher", fileWatcher::run);
    StorageBackend backend =
        origin.isPresent()
            ? origin.get().store()
            : extensions.create(ExtensionPoint.STORAGE, options.storage());
    store = backend;
    FeatureSettings features = FeatureSettings.of(options);
    Supplier<Encryption> encryption = openEncryption();
    ServerStorage storage =
        new ServerStorage(
            environment.storage().apply(backend),
            new ServerStorage.Dependencies(
                options, catalog, objects, client, encryption, metrics, time, random));
    startedStorage = storage;
    ServerRotation rotation = new ServerRotation(backend, options.dataDirectory(), clock);
    CompletableFuture<RequestComponents> components = new CompletableFuture<>();
    lifecycle.finishInBackground(
        () ->
            startStoreAndDependents(
                backend, hadStore, storage, encryption, features, rotation, components));

    Optional<AuditLog> auditLog = openAuditLog();
    auditLog.ifPresent(runningParts::add);
    AuthenticationChain authentication =
        new AuthenticationChain(
            new ClientCertificates(
                certificates.clientAuthorities(),
                clock,
                metrics::recordClientCertificate,
                rotation::noteClient),
            extensions.start(ExtensionPoint.AUTHENTICATION, options.authenticators()));
    AuthorizationChain authorization =
        new AuthorizationChain(
            ConfiguredAuthorizers.start(options, extensions, fileWatcher, metrics, clock),
            List.of(new StartupHealthAuthorizer(lifecycle::hasStarted)));
    AdmissionChain admission =
        new AdmissionChain(
            extensions.startAdmission(authorization, storage::runsDefaultControllers),
            new AdmissionObjectConverter(catalog, objects::get, objects::getCached),
            metrics.admission());
    hooks.markFinished(PostStartHook.ADMISSION);

    ApiAggregator aggregation =
        new ApiAggregator(
            catalog,
            client,
            serverKeys.frontProxy(),
            new EndpointServiceResolver(client, random),
            CertificateDefectReporter.ofAggregatedApis(metrics.kubernetesMeters()),
            new VirtualThreadScope(time),
            metrics.aggregation(),
            time);
    OpenApiHandler openApi = new OpenApiHandler(builtIn, catalog, aggregation::remoteApis, clock);
    background.start("openapi-cache", openApi::run);
    HealthReporter health = new HealthReporter(healthChecks(storage, logCheck), sliMetrics);
    RequestPipeline pipeline =
        new RequestPipeline(
            authentication,
            authorization,
            new MemoryAwareDispatcher(storage::dispatch, () -> memoryIsShort.getAsBoolean(), SELF),
            List.of(storage::answerJoinRequest),
            aggregation,
            List.of(
                new HealthAndMetricsHandler(health, metrics, sliMetrics),
                new PathIndex(catalog, aggregation::remoteApis, health),
                new DiscoveryHandler(
                    catalog, aggregation::remoteApis, () -> address.getAuthority()),
                openApi,
                new IssuerDiscovery(
                    options.tokens(), serverKeys.tokenSigner(), () -> address.getAuthority()),
                new PageHandler(),
                new FiguresHandler(metrics.requests(), storage::objectCounts),
                request -> limits.answer(request, clock),
                processPaths,
                storage::answerOperatorRequest,
                // A fork has a store of its own, but the keys of its origin.
                origin.isEmpty() ? rotation.requestHandler(random) : _ -> Optional.empty()),
            catalog,
            metrics,
            new AuditIds(random),
            auditLog,
            new StatusRendering(builtIn.schemas()),
            limits.limiter(),
            environment.requests(),
            Tracing.start(options.tracingFile(), names.serverId(), background, clock, random),
            time);
    client.setPipeline(request -> pipeline.handleAs(SELF, request));
    requestHandler = request -> reportRead(request, pipeline.handle(request));
    adminHandler = request -> reportRead(request, pipeline.handleFromProgram(ADMIN, request));
    httpSettings =
        new HttpSettings(
            options.bindAddress(),
            options.securePort(),
            certificates.serving(),
            () -> extensions.clientAuthorities(certificates.clientAuthorities().get()),
            HttpSettings.LARGEST_BODY,
            HttpTimeouts.defaults());
    if (environment.listensAtStart()) {
      listen();
    }
    if (origin.isEmpty()) {
      ServerCertificates.reloadOnChange(
          serverKeys.outboundTls(), serverKeys.frontProxy(), peers, fileWatcher);
      runningParts.add(CertificateRenewalTask.start(options, metrics.meters("certificate")));
    }
    hooks.markFinished(PostStartHook.FRONT_PROXY_CERTIFICATE);
    components.complete(
        new RequestComponents(
            serverKeys, ranges, pipeline, authentication, authorization, admission, aggregation));
  }

  private Optional<AuditLog> openAuditLog() throws SpiException {
    Map<String, AuditSink> sinks = new LinkedHashMap<>();
    for (ExtensionChoice choice : options.audit().sinks()) {
      sinks.put(choice.name(), extensions.start(ExtensionPoint.AUDIT, choice));
    }
    return new AuditLogFactory(
            metrics.audit(),
            new EndpointServiceResolver(client, random),
            CertificateDefectReporter.ofWebhooks(metrics.kubernetesMeters()),
            random,
            clock,
            System.out)
        .open(options.audit(), sinks);
  }

  /// Listens for requests from the network, if the server does not yet.
  ///
  /// @return the URL of the server
  /// @throws SpiException when the address cannot be bound
  public URI listen() throws SpiException {
    synchronized (runningParts) {
      if (httpSettings == null || lifecycle.isStopRequested()) {
        throw new StartException(ErrorKind.UNAVAILABLE, "the server has stopped");
      }
      if (http == null) {
        http = HttpServer.start(httpSettings, requestHandler);
        address = names.url(http.address().getPort());
      }
      return address;
    }
  }

  private static Response refuseEarlyRequest(RawRequest request) {
    throw ApiErrors.unavailable(
        "the server is starting: it does not listen yet", ServerStorage.RETRY_SECONDS);
  }

  /// Reports a successful read to the controllers, and returns the response.
  private Response reportRead(RawRequest request, Response response) {
    ControllerManager manager = controllers;
    if (manager != null && response.status() == 200 && request.method().equals("GET")) {
      manager.observeRead(request.path(), request.headers().first("user-agent").orElse(""));
    }
    return response;
  }

  /// Starts the store and everything that needs it; returns when the server is ready.
  ///
  /// @param hadStore whether the data directory had a store before this start
  private void startStoreAndDependents(
      StorageBackend backend,
      boolean hadStore,
      ServerStorage storage,
      Supplier<Encryption> encryption,
      FeatureSettings features,
      ServerRotation rotation,
      Future<RequestComponents> componentsWhenListening)
      throws SpiException, InterruptedException {
    if (options.peers().isPresent()) {
      // Listen first: a node whose port is in use must not become a member.
      await(componentsWhenListening);
    }
    RequestComponents components;
    try (StartProgress progress = new StartProgress("starting the store", storage::quorumFailure)) {
      extensions.startStore(backend);
      components = await(componentsWhenListening);
      SharedStoreAuthority.enforce(backend, options.dataDirectory(), background);
      features.turnOn(new FeatureCheck(backend, progress::enter), encryption.get());
      if (etcd.isPresent()) {
        UnaryOperator<Entry> decoder = stored -> encryption.get().decryptIfPossible(stored);
        etcd.get()
            .start(
                backend, Optional.of(decoder), () -> memoryIsShort.getAsBoolean(), metrics, random);
      }
      progress.enter("loading the watch cache");
      storage.open(components, etcd.map(EtcdEndpointLifecycle::quota), hadStore);
      hooks.markFinished(
          PostStartHook.INFORMERS, PostStartHook.CUSTOM_RESOURCES, PostStartHook.STORAGE_READINESS);
    }
    ObjectReconciler reconciler =
        new ObjectReconciler(
            builtIn,
            request -> components.pipeline().handleAs(SELF, request),
            new ConcurrentSteps());
    ClientAuthorityPublisher authorities =
        new ClientAuthorityPublisher(
            components.keys().certificates().clientAuthorities(),
            components.keys().frontProxy(),
            reconciler);
    bootstrap(components, storage, reconciler, authorities);
    if (environment.listensAtStart()) {
      components.keys().writeAdminKubeconfig(options, address);
    }
    if (origin.isEmpty()) {
      rotation.start(background, fileWatcher, authorities::publish);
    }
  }

  private static RequestComponents await(Future<RequestComponents> componentsWhenListening)
      throws InterruptedException {
    try {
      return componentsWhenListening.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private Supplier<Encryption> openEncryption() throws SpiException {
    Optional<ExtensionChoice> choice = options.encryption().keyProvider();
    Optional<KeyManagement> keyProvider =
        choice.isPresent()
            ? Optional.of(extensions.start(ExtensionPoint.ENCRYPTION, choice.get()))
            : Optional.empty();
    Supplier<Encryption> encryption =
        ConfiguredEncryption.open(
            options,
            new EncryptionFactory(
                ConfiguredEncryption.builtInResources(),
                metrics.encryption(),
                metrics.encryption().registerEnvelopes(names.serverId(), clock),
                random,
                provider ->
                    keyProvider
                        .filter(_ -> provider.isKeyProvider(choice.orElseThrow().name()))
                        .<KeyService>map(ExtensionKeyService::new)
                        .orElseGet(() -> new GrpcKeyService(provider, metrics.encryption()))),
            fileWatcher,
            new ConfigurationMetrics(
                metrics.kubernetesMeters(), clock, "encryption", names.serverId()));
    background.start("key-services", new KeyServiceChecks(encryption)::run);
    return encryption;
  }

  static List<ServiceIpRange> serviceRanges(ServerOptions options) throws SpiException {
    try {
      return Stream.of(options.serviceClusterIpRange().split(",", -1))
          .map(ServiceIpRange::parse)
          .toList();
    } catch (IllegalArgumentException e) {
      throw SpiException.misconfigured("--service-cluster-ip-range: " + e.getMessage());
    }
  }

  private List<HealthCheck> healthChecks(ServerStorage storage, LogHealthCheck logCheck) {
    Set<PostStartHook> expected = EnumSet.allOf(PostStartHook.class);
    if (!options.flowControl().isFair()) {
      expected.remove(PostStartHook.FLOW_CONTROL_CONSUMER);
      expected.remove(PostStartHook.FLOW_CONTROL_FILTER);
    }
    if (!extensions.needRoles()) {
      expected.remove(PostStartHook.ROLES);
    }
    return new ServerHealthChecks(
            storage.etcdChecks(),
            storage.ownChecks(),
            logCheck::failure,
            hooks.checks(expected),
            lifecycle::hasStarted,
            lifecycle::isStopRequested)
        .all();
  }

  private void bootstrap(
      RequestComponents components,
      ServerStorage storage,
      ObjectReconciler reconciler,
      ClientAuthorityPublisher authorities)
      throws SpiException, InterruptedException {
    DefaultServiceCidr addresses = new DefaultServiceCidr(components.ranges());
    if (origin.isEmpty()) {
      createSystemObjects(components, storage, addresses, reconciler, authorities);
    } else {
      // A fork already has these objects.
      hooks.markFinished(
          PostStartHook.SYSTEM_NAMESPACES,
          PostStartHook.PRIORITY_CLASSES,
          PostStartHook.FLOW_CONTROL,
          PostStartHook.CLUSTER_AUTHENTICATION,
          PostStartHook.LEGACY_TOKEN_TRACKING,
          PostStartHook.ROLES);
    }
    PostStartTasks tasks = new PostStartTasks(background, hooks, lifecycle::isStopRequested, time);
    new KernelControllers(catalog, objects, storage, reconciler, tasks, time, random)
        .start(
            addresses,
            new Server(AdvertisedAddress.of(names.advertisedHost()), address.getPort()),
            components.aggregation(),
            environment.runsNamespaceController());
    limits.start(
        tasks,
        objects,
        request -> components.pipeline().handleAs(SELF, request),
        reconciler,
        storage::isLeader,
        time);
    newlyEnforced.log(client);
    objects.awaitSynced();
    startControllers(components, storage);
    runningParts.add(storage.startMaintenance());
  }

  private void createSystemObjects(
      RequestComponents components,
      ServerStorage storage,
      DefaultServiceCidr addresses,
      ObjectReconciler reconciler,
      ClientAuthorityPublisher authorities)
      throws SpiException, InterruptedException {
    try (StartProgress progress =
        new StartProgress("creating the system objects", storage::quorumFailure)) {
      reconciler.reconcile(addresses);
      reconciler.reconcile(
          new SystemObjects(components.ranges().getFirst().firstAddress(), address.getPort()));
      hooks.markFinished(
          PostStartHook.SYSTEM_NAMESPACES,
          PostStartHook.PRIORITY_CLASSES,
          PostStartHook.FLOW_CONTROL);
      authorities.publish(Optional.empty());
      background.start("client-authorities", authorities::run);
      hooks.markFinished(PostStartHook.CLUSTER_AUTHENTICATION);
      reconciler.reconcile(new LegacyTokenTracking(clock));
      hooks.markFinished(PostStartHook.LEGACY_TOKEN_TRACKING);
      for (BootstrapObjects wanted : extensions.bootstrapObjects()) {
        progress.enter("creating the objects of plugins");
        reconciler.reconcile(wanted);
      }
      hooks.markFinished(PostStartHook.ROLES);
    }
  }

  private void startControllers(RequestComponents components, ServerStorage storage)
      throws SpiException {
    RequestPipeline pipeline = components.pipeline();
    ControllerDependencies dependencies =
        new ControllerDependencies(
            client,
            (user, fieldManager) -> {
              LoopbackClient own = new LoopbackClient(objects, fieldManager);
              own.setPipeline(request -> pipeline.handleForController(user, request));
              return own;
            },
            objects::followWhenServed,
            wanted ->
                new ObjectReconciler(
                        builtIn, request -> pipeline.handleAs(SELF, request), new ConcurrentSteps())
                    .reconcile(wanted),
            metrics.workQueues(),
            time);
    Optional<ControllerManager> manager =
        new ControllerManagerFactory(plugins, extensions, catalog)
            .create(
                options.controllers(),
                storage,
                dependencies,
                storage.identity().node()
                    + "_"
                    + Integer.toHexString(components.keys().pki().clientAuthorityPem().hashCode()));
    if (manager.isPresent()) {
      controllers = manager.get();
      background.start("controllers", manager.get()::run, time);
    }
  }

  /// Handles a request as if it came from the network.
  public Response handle(RawRequest request) {
    return requestHandler.handle(request);
  }

  /// Handles a request of the program that runs the server, as the administrator.
  public Response handleAsAdmin(RawRequest request) {
    return adminHandler.handle(request);
  }

  /// Returns the administrator's kubeconfig for the server's [#address].
  public String adminKubeconfig() throws SpiException {
    ServerKeys own = keys;
    if (own == null) {
      throw new StartException(ErrorKind.UNAVAILABLE, "the server has not started");
    }
    return own.pki().adminKubeconfig(address.toString(), names.ownCertificateName());
  }

  @Override
  public URI address() {
    return address;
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
    ServerLifecycle.close(background);
    ServerStorage storage = startedStorage;
    synchronized (runningParts) {
      // Nobody can listen from now on.
      httpSettings = null;
      // First, so that no client can watch here again when its watch ends. An informer lists
      // again if its watch ends at once.
      if (http != null) {
        ServerLifecycle.close(http);
      }
      if (storage != null) {
        storage.endWatches();
      }
      runningParts.reversed().forEach(ServerLifecycle::close);
    }
    ServerLifecycle.close(objects);
    if (storage != null) {
      ServerLifecycle.close(storage);
    }
    extensions.close();
    metrics.close();
  }
}
