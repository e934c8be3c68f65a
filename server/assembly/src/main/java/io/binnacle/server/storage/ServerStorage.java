package io.binnacle.server.storage;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.maintenance.EtcdQuota;
import io.binnacle.cluster.maintenance.MembershipHandler;
import io.binnacle.cluster.maintenance.ServerIdentity;
import io.binnacle.cluster.presence.MasterLeases;
import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.controllermanager.fence.TermKey;
import io.binnacle.customresources.ServedDefinitions;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.dashboard.DashboardStore;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthEndpoint;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.doctor.ClusterDefaults;
import io.binnacle.server.doctor.ServerDoctor;
import io.binnacle.server.health.StorageHealthChecks;
import io.binnacle.server.lifecycle.StoreRetries;
import io.binnacle.server.options.ServerNames;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.transport.webhook.CertificateDefectReporter;
import io.binnacle.transport.webhook.EndpointServiceResolver;
import io.binnacle.transport.webhook.WebhookClient;
import io.binnacle.transport.webhook.WebhookUsers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The store and the request handlers that need it: those for API objects, for administrators and
/// for servers that join the cluster. Until the store is open, they answer that the server is
/// starting.
///
/// Thread-safe; opened and closed by the server.
public final class ServerStorage implements AutoCloseable {

  private final StorageBackend storage;
  private final ServerContext server;
  private final Supplier<Encryption> encryption;
  private final StorageHealthChecks health;
  private final StartupErrors startupErrors;
  private volatile boolean runsDefaultControllers = true;
  private volatile boolean simulatesByDefault;
  private volatile OperationDispatcher operations;
  private volatile @Nullable ObjectStore objectStore;
  private volatile @Nullable DashboardStore dashboardStore;
  private volatile @Nullable ServedDefinitions servedDefinitions;
  private volatile @Nullable StoreMaintenance maintenance;
  private volatile Optional<ServerDoctor> doctor = Optional.empty();
  private volatile List<PathHandler> operatorHandlers = List.of();
  private volatile @Nullable JoinHandler joinHandler;

  /// @param encryption returns the current encryption of stored objects
  public ServerStorage(
      StorageBackend storage, ServerContext server, Supplier<Encryption> encryption) {
    this.storage = storage;
    this.server = server;
    this.encryption = encryption;
    this.health = new StorageHealthChecks(storage, () -> objectStore != null);
    this.startupErrors = new StartupErrors(storage, System::nanoTime);
    this.operations =
        request -> {
          throw startupErrors.error();
        };
  }

  /// Loads the watch cache from the started store, and handles requests from then on. Waits for a
  /// quorum.
  ///
  /// @param etcd the part of the store that belongs to etcd's clients; empty without the endpoint
  /// @param hadStore whether the data directory had a store before this start
  public void open(RequestComponents components, Optional<EtcdQuota> etcd, boolean hadStore)
      throws SpiException, InterruptedException {
    joinHandler =
        new JoinHandler(
            storage.membership(),
            storage.leadership().map(Leadership::cluster),
            new ClusterFeatures(storage)::inUse,
            server.client(),
            server.options().dataDirectory().resolve("pki"),
            server.clock());
    StoreMaintenance current =
        new StoreMaintenance(
            storage,
            server.options(),
            etcd,
            encryption,
            identity(),
            server.clock(),
            server.random(),
            server.metrics());
    maintenance = current;
    ServerDoctor checks =
        new ServerDoctor(
            identity().node(),
            current.resourceChecks(server.options(), server.memoryShortage()),
            server.objects(),
            server.plugins(),
            encryption,
            server.metrics());
    doctor = Optional.of(checks);
    operatorHandlers =
        List.of(
            current.requestHandler(),
            current.reencryptionHandler(),
            checks.requestHandler(),
            new MembershipHandler(storage).routes());
    // From here on a quorum is needed. Operators and metrics can tell by now that there is none.
    if (hadStore) {
      StoreOnlyData.requireNotStoreOnly(storage.store(), server.options().dataDirectory());
    }
    if (!server.options().ephemeral()) {
      runsDefaultControllers =
          StoreRetries.whileUnavailable(
              () -> ClusterDefault.CONTROLLERS.enableIfNew(storage.store()));
      simulatesByDefault =
          server.options().controllers().simulation().isPresent()
              && StoreRetries.whileUnavailable(() -> hasSimulationDefault(storage.store()));
      components.nodeAuthorization().followCluster(storage.store());
    }
    ObjectStore store = startObjectStore(current.storageForObjects());
    servedDefinitions = serveDefinitions(store);
    OperationDispatcher dispatcher =
        OperationDispatcherFactory.create(server, store, components, this::quorumFailure);
    operations =
        storage.membership().isPresent()
            ? new CustomResourceGate(dispatcher, new ClusterFeatures(storage))
            : dispatcher;
  }

  /// A copy of another cluster does not get the default: a default StorageClass would bind its
  /// pending claims, and its Pods would wait for the Secrets that a partial dump lacks.
  private boolean hasSimulationDefault(Store store) throws StorageException {
    return server.options().manifests().hasExportedNodes()
        ? ClusterDefault.SIMULATION.isEnabled(store)
        : ClusterDefault.SIMULATION.enableIfNew(store);
  }

  /// Whether the default controllers run on this store.
  public boolean runsDefaultControllers() {
    return runsDefaultControllers;
  }

  /// Whether this server follows the cluster's default [ClusterDefault#SIMULATION].
  public boolean simulatesByDefault() {
    return simulatesByDefault;
  }

  /// The controllers that run on this store, once it is open.
  public List<ExtensionChoice> controllers() {
    return server.options().controllers().inCluster(runsDefaultControllers, simulatesByDefault);
  }

  private ServedDefinitions serveDefinitions(ObjectStore store)
      throws SpiException, InterruptedException {
    LiveCatalog catalog = server.catalog();
    ServedDefinitions definitions =
        new ServedDefinitions(
            catalog,
            store,
            new CustomResourceConverterFactory(
                new WebhookClient(
                    new EndpointServiceResolver(server.objects(), server.random()),
                    WebhookUsers.none(),
                    CertificateDefectReporter.ofWebhooks(server.metrics().kubernetesMeters()))));
    StoreRetries.whileUnavailable(
        () -> {
          definitions.start();
          return definitions;
        });
    catalog.setUpdater(definitions::newestCatalog);
    return definitions;
  }

  /// The CustomResourceDefinitions that this server serves.
  public ServedDefinitions servedDefinitions() {
    ServedDefinitions definitions = servedDefinitions;
    if (definitions == null) {
      throw new IllegalStateException("the store is not open");
    }
    return definitions;
  }

  private ObjectStore startObjectStore(StorageBackend backend)
      throws SpiException, InterruptedException {
    ObjectStore store =
        new ObjectStore(
            backend, BuiltInApis.storedResources(), server.metrics().storage(), server.time());
    objectStore = store;
    dashboardStore = DashboardStore.of(store, backend, server.clock());
    StoreRetries.whileUnavailable(
        () -> {
          store.start();
          return store;
        });
    server.objects().readFrom(store);
    return store;
  }

  /// Handles a request for objects.
  public Response dispatch(OperationRequest request) {
    return operations.dispatch(request);
  }

  /// The objects of the open store.
  public ObjectStore objects() {
    ObjectStore store = objectStore;
    if (store == null) {
      throw new IllegalStateException("the store is not open");
    }
    return store;
  }

  /// The objects of a resource that are in memory; empty while the store is not open.
  public Optional<ResourceSnapshot> cached(ResourceDefinition resource) {
    ObjectStore store = objectStore;
    return store == null ? Optional.empty() : store.cached(resource);
  }

  /// @throws io.binnacle.apimachinery.error.ApiException until the watch cache is loaded
  public DashboardStore dashboardStore() {
    DashboardStore store = dashboardStore;
    if (store == null || !store.objects().isReady()) {
      throw startupErrors.error();
    }
    return store;
  }

  /// How many objects each served resource has. Resources that show the same objects, such as the
  /// two of Events, are counted once.
  public Map<GroupVersionResource, Integer> objectCounts() {
    ObjectStore store = objectStore;
    if (store == null || !store.isReady()) {
      throw startupErrors.error();
    }
    Map<GroupVersionResource, Integer> counts = new LinkedHashMap<>();
    Set<String> counted = new HashSet<>();
    for (ServedResource served : server.catalog().get().allServed()) {
      ResourceDefinition resource = served.definition();
      if (resource.isStored() && counted.add(resource.storagePath())) {
        store.count(resource).ifPresent(count -> counts.put(resource.address(), count));
      }
    }
    return counts;
  }

  /// Answers the requests of joining nodes; returns empty for any other request.
  public Optional<Response> answerJoinRequest(RawRequest request, AuditTrail audit) {
    JoinHandler handler = joinHandler;
    if (handler != null) {
      return handler.answer(request, audit);
    }
    if (request.path().equals(JoinHandler.PATH)) {
      throw startupErrors.error();
    }
    return Optional.empty();
  }

  /// Answers requests to the paths for operators; returns empty for any other path.
  public Optional<Response> answerOperatorRequest(RawRequest request) {
    if (operatorHandlers.isEmpty() && request.path().startsWith("/binnacle/")) {
      throw startupErrors.error();
    }
    for (PathHandler handler : operatorHandlers) {
      Optional<Response> answer = handler.answer(request);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  /// The health checks under this server's own names.
  public List<HealthCheck> ownChecks() {
    List<HealthCheck> checks = new ArrayList<>(health.ownChecks());
    checks.add(new HealthCheck("watch-cache", HealthEndpoint.ALL_BUT_LIVEZ, this::cacheFailure));
    return checks;
  }

  /// The health checks under the names that kube-apiserver has for etcd and informers.
  public List<HealthCheck> etcdChecks() {
    List<HealthCheck> checks = new ArrayList<>(health.etcdChecks());
    if (encryption.get().usesKeyServices() || server.options().encryption().automaticReload()) {
      checks.add(
          new HealthCheck(
              "kms-providers", HealthEndpoint.ALL, () -> encryption.get().keyServiceProblem()));
    }
    checks.add(new HealthCheck("informer-sync", Set.of(HealthEndpoint.READYZ), this::cacheFailure));
    return checks;
  }

  private Optional<String> cacheFailure() {
    ObjectStore store = objectStore;
    if (store == null || !store.isReady()) {
      return Optional.of("the watch cache is still loading");
    }
    return store.isFollowing()
        ? Optional.empty()
        : Optional.of("the watch on the store is interrupted");
  }

  public Optional<String> quorumFailure() {
    return StorageHealthChecks.quorumFailure(storage.health());
  }

  /// Starts the maintenance of the store; closing the result ends it. Waits for a quorum.
  public AutoCloseable startMaintenance() throws StorageException, InterruptedException {
    StoreMaintenance current = maintenance;
    if (current == null) {
      throw new IllegalStateException("the store is not open");
    }
    return StoreRetries.whileUnavailable(() -> current.start());
  }

  /// Starts the periodic checks of the open store and of this server.
  ///
  /// @param authorizesNodes whether the cluster's default has enabled the Node authorizer
  public void startDoctor(boolean authorizesNodes) {
    doctor
        .orElseThrow()
        .start(
            new ClusterDefaults(runsDefaultControllers, simulatesByDefault, authorizesNodes),
            server.background());
  }

  /// The size of keys and values in bytes; 0 while it is unknown.
  public long dataBytes() {
    return dataBytes(storage);
  }

  public static long dataBytes(StorageBackend storage) {
    try {
      return storage.maintenance().status().bytesInUse();
    } catch (StorageException unavailable) {
      return 0;
    }
  }

  /// Whether this server is the leader, which runs the controllers. For a moment two servers may
  /// both consider themselves the leader. Therefore the writes of controllers are fenced.
  public boolean isLeader() {
    return storage.leadership().map(Leadership::isLeader).orElse(true);
  }

  /// This server as a candidate for leadership terms.
  public TermKey.Candidate candidate() {
    return new TermKey.Candidate(identity().node(), storage.store(), this::isLeader);
  }

  /// Whether the store chooses a leader among its servers.
  public boolean choosesLeader() {
    return storage.leadership().isPresent();
  }

  /// The master leases of the servers that share the store.
  public MasterLeases masterLeases(MasterLeases.Server self) {
    return new MasterLeases(storage, self);
  }

  public ServerIdentity identity() {
    return identity(storage, server.options());
  }

  public static ServerIdentity identity(StorageBackend storage, ServerOptions options) {
    return new ServerIdentity(
        storage.leadership().map(Leadership::self).orElseGet(ServerNames::hostName),
        ThisRelease.version(),
        options.storage().name());
  }

  /// Ends all watches, so that their requests end.
  public void endWatches() {
    ObjectStore store = objectStore;
    if (store != null) {
      store.endWatches();
    }
  }

  @Override
  public void close() {
    ObjectStore store = objectStore;
    if (store != null) {
      store.close();
    }
  }
}
