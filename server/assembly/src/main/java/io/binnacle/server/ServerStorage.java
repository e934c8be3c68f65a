package io.binnacle.server;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.admissionregistration.PolicyParameterCheck;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.proxy.ProxySettings;
import io.binnacle.apis.rbac.EscalationCheck;
import io.binnacle.apis.review.AccessReviews;
import io.binnacle.apis.token.TokenRequests;
import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.join.JoinTokenWriteCheck;
import io.binnacle.cluster.maintenance.EtcdQuota;
import io.binnacle.cluster.maintenance.MembershipHandler;
import io.binnacle.cluster.maintenance.ServerIdentity;
import io.binnacle.cluster.presence.MasterLeases;
import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.customresources.ServedDefinitions;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthEndpoint;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.transport.outbound.OutboundClient;
import io.binnacle.transport.outbound.Proxy;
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
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The store and the request handlers that need it: those for API objects, for administrators and
/// for servers that join the cluster. Until the store is open, they answer that the server is
/// starting.
///
/// Thread-safe; opened and closed by the server.
final class ServerStorage implements AutoCloseable {
  /// After how many seconds clients should repeat a request that came while the server starts.
  static final int RETRY_SECONDS = 1;

  /// The parts of the server that the store's handlers need.
  ///
  /// @param objects for the server's own reads, once the store is open
  /// @param client for the server's own requests
  /// @param encryption returns the current encryption of stored objects
  record Dependencies(
      ServerOptions options,
      LiveCatalog catalog,
      CachedObjectReader objects,
      ControllerClient client,
      Supplier<Encryption> encryption,
      Metrics metrics,
      ServerTime time,
      RandomGenerator random) {}

  private final StorageBackend storage;
  private final Dependencies dependencies;
  private final StorageHealthChecks health;
  private final StartupErrors startupErrors;
  private volatile boolean runsDefaultControllers = true;
  private volatile OperationDispatcher operations;
  private volatile @Nullable ObjectStore objectStore;
  private volatile @Nullable ServedDefinitions servedDefinitions;
  private volatile @Nullable StoreMaintenance maintenance;
  private volatile List<PathHandler> operatorHandlers = List.of();
  private volatile @Nullable JoinHandler joinHandler;

  ServerStorage(StorageBackend storage, Dependencies dependencies) {
    this.storage = storage;
    this.dependencies = dependencies;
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
  void open(RequestComponents components, Optional<EtcdQuota> etcd, boolean hadStore)
      throws SpiException, InterruptedException {
    joinHandler =
        new JoinHandler(
            storage.membership(),
            storage.leadership().map(Leadership::cluster),
            new ClusterFeatures(storage)::inUse,
            dependencies.client(),
            dependencies.options().dataDirectory().resolve("pki"),
            dependencies.time().clock());
    StoreMaintenance current =
        new StoreMaintenance(
            storage,
            dependencies.options(),
            etcd,
            dependencies.encryption(),
            identity(),
            dependencies.time().clock(),
            dependencies.random(),
            dependencies.metrics());
    maintenance = current;
    operatorHandlers =
        List.of(
            current.requestHandler(),
            current.reencryptionHandler(),
            new MembershipHandler(storage).routes());
    // From here on a quorum is needed. Operators and metrics can tell by now that there is none.
    if (hadStore) {
      StoreOnlyData.requireNotStoreOnly(storage.store(), dependencies.options().dataDirectory());
    }
    if (!dependencies.options().ephemeral()) {
      runsDefaultControllers =
          StoreRetries.whileUnavailable(
              () -> ClusterDefault.CONTROLLERS.enableIfNew(storage.store()));
      components.nodeAuthorization().followCluster(storage.store());
    }
    ObjectStore store = startObjectStore(current.storageForObjects());
    servedDefinitions = serveDefinitions(store);
    OperationDispatcher dispatcher = dispatcher(store, components);
    operations =
        storage.membership().isPresent()
            ? new CustomResourceGate(dispatcher, new ClusterFeatures(storage))
            : dispatcher;
  }

  /// Whether the default controllers run on this store.
  boolean runsDefaultControllers() {
    return runsDefaultControllers;
  }

  private ServedDefinitions serveDefinitions(ObjectStore store)
      throws SpiException, InterruptedException {
    LiveCatalog catalog = dependencies.catalog();
    ServedDefinitions definitions =
        new ServedDefinitions(
            catalog,
            store,
            new CustomResourceConverterFactory(
                new WebhookClient(
                    new EndpointServiceResolver(dependencies.objects(), dependencies.random()),
                    WebhookUsers.none(),
                    CertificateDefectReporter.ofWebhooks(
                        dependencies.metrics().kubernetesMeters()))));
    StoreRetries.whileUnavailable(
        () -> {
          definitions.start();
          return definitions;
        });
    catalog.setUpdater(definitions::newestCatalog);
    return definitions;
  }

  /// The CustomResourceDefinitions that this server serves.
  ServedDefinitions servedDefinitions() {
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
            backend,
            BuiltInApis.storedResources(),
            dependencies.metrics().storage(),
            dependencies.time());
    objectStore = store;
    StoreRetries.whileUnavailable(
        () -> {
          store.start();
          return store;
        });
    dependencies.objects().readFrom(store);
    return store;
  }

  private OperationDispatcher dispatcher(ObjectStore store, RequestComponents components) {
    ServerOptions options = dependencies.options();
    ResourceEngine engine =
        ResourceEngine.of(
            dependencies.catalog(),
            store,
            DispatcherAdapters.admissionControl(
                components.admission(),
                new EscalationCheck(components.authorization(), dependencies.objects()),
                List.of(
                    new JoinTokenWriteCheck(components.authorization())::check,
                    new PolicyParameterCheck(
                            components.authorization(),
                            dependencies.objects(),
                            kind ->
                                dependencies
                                    .catalog()
                                    .get()
                                    .ofKind(kind)
                                    .map(ResourceDefinition::address))
                        ::check)),
            request ->
                DispatcherAdapters.requireCreatePermission(components.authorization(), request),
            (request, verb) ->
                DispatcherAdapters.refusal(components.authorization(), request, verb),
            dependencies.time().clock(),
            dependencies.random());
    return BuiltInApis.dispatcher(
        new ApiDependencies(
            engine,
            components.ranges().stream().map(ServiceIpRange::family).toList(),
            components.authorization()::refusal,
            new AccessReviews(
                components.authentication(),
                components.authorization(),
                options.tokens().audiences(),
                dependencies.time().clock()),
            new TokenRequests(
                options.tokens(),
                components.keys().tokenSigner(),
                dependencies.objects(),
                dependencies.time().clock(),
                dependencies.random()),
            new ProxySettings(
                new Proxy(new OutboundClient(components.keys().outboundTls())),
                options.kubelets().addressTypes(),
                request ->
                    DispatcherAdapters.connectionRefusal(components.authorization(), request)),
            this::quorumFailure,
            dependencies.time().clock(),
            dependencies.random()));
  }

  /// Handles a request for objects.
  Response dispatch(OperationRequest request) {
    return operations.dispatch(request);
  }

  /// The objects of the open store.
  ObjectStore objects() {
    ObjectStore store = objectStore;
    if (store == null) {
      throw new IllegalStateException("the store is not open");
    }
    return store;
  }

  /// The objects of a resource that are in memory; empty while the store is not open.
  Optional<ResourceSnapshot> cached(ResourceDefinition resource) {
    ObjectStore store = objectStore;
    return store == null ? Optional.empty() : store.cached(resource);
  }

  /// How many objects each served resource has. Resources that show the same objects, such as the
  /// two of Events, are counted once.
  Map<GroupVersionResource, Integer> objectCounts() {
    ObjectStore store = objectStore;
    if (store == null || !store.isReady()) {
      throw startupErrors.error();
    }
    Map<GroupVersionResource, Integer> counts = new LinkedHashMap<>();
    Set<String> counted = new HashSet<>();
    for (ServedResource served : dependencies.catalog().get().allServed()) {
      ResourceDefinition resource = served.definition();
      if (resource.isStored() && counted.add(resource.storagePath())) {
        store.count(resource).ifPresent(count -> counts.put(resource.address(), count));
      }
    }
    return counts;
  }

  /// Answers the requests of joining nodes; returns empty for any other request.
  Optional<Response> answerJoinRequest(RawRequest request, AuditTrail audit) {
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
  Optional<Response> answerOperatorRequest(RawRequest request) {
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
  List<HealthCheck> ownChecks() {
    List<HealthCheck> checks = new ArrayList<>(health.ownChecks());
    checks.add(new HealthCheck("watch-cache", HealthEndpoint.ALL_BUT_LIVEZ, this::cacheFailure));
    return checks;
  }

  /// The health checks under the names that kube-apiserver has for etcd and informers.
  List<HealthCheck> etcdChecks() {
    List<HealthCheck> checks = new ArrayList<>(health.etcdChecks());
    if (dependencies.encryption().get().usesKeyServices()
        || dependencies.options().encryption().automaticReload()) {
      checks.add(
          new HealthCheck(
              "kms-providers",
              HealthEndpoint.ALL,
              () -> dependencies.encryption().get().keyServiceProblem()));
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

  Optional<String> quorumFailure() {
    return StorageHealthChecks.quorumFailure(storage.health());
  }

  /// Starts the maintenance of the store; closing the result ends it. Waits for a quorum.
  AutoCloseable startMaintenance() throws StorageException, InterruptedException {
    StoreMaintenance current = maintenance;
    if (current == null) {
      throw new IllegalStateException("the store is not open");
    }
    return StoreRetries.whileUnavailable(() -> current.start());
  }

  /// The size of keys and values in bytes; 0 while it is unknown.
  long dataBytes() {
    return dataBytes(storage);
  }

  static long dataBytes(StorageBackend storage) {
    try {
      return storage.maintenance().status().bytesInUse();
    } catch (StorageException unavailable) {
      return 0;
    }
  }

  /// Whether this server is the leader, which runs the controllers. For a moment two servers may
  /// both consider themselves the leader. That is harmless: their writes are conditional, and only
  /// one of them has a quorum.
  boolean isLeader() {
    return storage.leadership().map(Leadership::isLeader).orElse(true);
  }

  /// Whether the store chooses a leader among its servers.
  boolean choosesLeader() {
    return storage.leadership().isPresent();
  }

  /// The master leases of the servers that share the store.
  MasterLeases masterLeases(MasterLeases.Server self) {
    return new MasterLeases(storage, self);
  }

  ServerIdentity identity() {
    return identity(storage, dependencies.options());
  }

  static ServerIdentity identity(StorageBackend storage, ServerOptions options) {
    return new ServerIdentity(
        storage.leadership().map(Leadership::self).orElseGet(ServerNames::hostName),
        ThisRelease.version(),
        options.storage().name());
  }

  /// Ends all watches, so that their requests end.
  void endWatches() {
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
