package io.binnacle.server.storage;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.clients.webhook.CertificateDefectReporter;
import io.binnacle.clients.webhook.EndpointServiceResolver;
import io.binnacle.clients.webhook.WebhookClient;
import io.binnacle.clients.webhook.WebhookUsers;
import io.binnacle.cluster.maintenance.EtcdQuota;
import io.binnacle.cluster.maintenance.StorageHealthChecks;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.customresources.ServedCrds;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.dashboard.DashboardStore;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.health.ObjectStoreHealthChecks;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Opens the store and serves its API objects. Until then, it answers that the server is starting.
///
/// Thread-safe; opened and closed by the server.
public final class ServerStorage implements AutoCloseable {

  private final StorageBackend storage;
  private final ServerContext server;
  private final StartupErrors startupErrors;
  private final ServerLeadership leadership;
  private final StoreAdministration administration;
  private final ObjectStoreHealthChecks healthChecks;
  private volatile Set<ClusterDefault> defaults = Set.of(ClusterDefault.CONTROLLERS);
  private volatile OperationDispatcher operations;
  private volatile @Nullable ObjectStore objectStore;
  private volatile @Nullable DashboardStore dashboardStore;
  private volatile @Nullable ServedCrds servedDefinitions;

  /// @param encryption returns the current encryption of stored objects
  public ServerStorage(
      StorageBackend storage, ServerContext server, Supplier<Encryption> encryption) {
    this.storage = storage;
    this.server = server;
    this.startupErrors = new StartupErrors(storage, System::nanoTime);
    this.leadership = new ServerLeadership(storage, server.options());
    this.administration = new StoreAdministration(storage, server, encryption, startupErrors);
    this.healthChecks =
        new ObjectStoreHealthChecks(
            storage,
            () -> Optional.ofNullable(objectStore),
            encryption,
            server.options().encryption().automaticReload());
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
    StoreMaintenance maintenance = administration.open(etcd);
    // From here on a quorum is needed. Operators and metrics can tell by now that there is none.
    if (hadStore) {
      StoreOnlyData.requireNotStoreOnly(storage.store(), server.options().dataDirectory());
    }
    if (!server.options().ephemeral()) {
      defaults = StoreRetries.whileUnavailable(() -> readDefaults(storage.store()));
      components.nodeAuthorization().followCluster(storage.store());
    }
    ObjectStore store = startObjectStore(maintenance.storageForObjects());
    servedDefinitions = serveDefinitions(store);
    OperationDispatcher dispatcher =
        OperationDispatcherFactory.create(server, store, components, this::quorumFailure);
    operations =
        storage.membership().isPresent()
            ? new CustomResourceGate(dispatcher, new ClusterFeatures(storage))
            : dispatcher;
  }

  /// Returns the defaults for controllers that this server follows. A new store gets them first.
  private Set<ClusterDefault> readDefaults(Store store) throws StorageException {
    Set<ClusterDefault> followed = EnumSet.noneOf(ClusterDefault.class);
    if (ClusterDefault.CONTROLLERS.enableIfNew(store)) {
      followed.add(ClusterDefault.CONTROLLERS);
    }
    if (server.options().controllers().simulation().isPresent() && hasSimulationDefault(store)) {
      followed.add(ClusterDefault.SIMULATION);
      if (ClusterDefault.SIMULATED_INGRESS.enableIfNew(store)) {
        followed.add(ClusterDefault.SIMULATED_INGRESS);
      }
    }
    return Set.copyOf(followed);
  }

  /// A copy of another cluster does not get the default: a default StorageClass would bind its
  /// pending claims, and its Pods would wait for the Secrets that a partial dump lacks.
  private boolean hasSimulationDefault(Store store) throws StorageException {
    return server.options().manifests().hasExportedNodes()
        ? ClusterDefault.SIMULATION.isEnabled(store)
        : ClusterDefault.SIMULATION.enableIfNew(store);
  }

  /// Whether this server follows a default for controllers.
  public boolean follows(ClusterDefault clusterDefault) {
    return defaults.contains(clusterDefault);
  }

  /// The controllers that run on this store, once it is open.
  public List<ExtensionChoice> controllers() {
    return server.options().controllers().inCluster(defaults);
  }

  private ServedCrds serveDefinitions(ObjectStore store) throws SpiException, InterruptedException {
    LiveCatalog catalog = server.catalog();
    ServedCrds definitions =
        new ServedCrds(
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
  public ServedCrds servedDefinitions() {
    ServedCrds definitions = servedDefinitions;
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
            BuiltInApis.storedResources(server.options().resources().eventTtl()),
            server.metrics().storage(),
            server.time());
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

  public ServerLeadership leadership() {
    return leadership;
  }

  public StoreAdministration administration() {
    return administration;
  }

  public ObjectStoreHealthChecks healthChecks() {
    return healthChecks;
  }

  public Optional<String> quorumFailure() {
    return StorageHealthChecks.quorumFailure(storage.health());
  }

  /// Starts the periodic checks of the open store and of this server.
  ///
  /// @param authorizesNodes whether the cluster's default has enabled the Node authorizer
  public void startDoctor(boolean authorizesNodes) {
    Set<ClusterDefault> followed = new HashSet<>(defaults);
    if (authorizesNodes) {
      followed.add(ClusterDefault.NODE_AUTHORIZATION);
    }
    administration.startDoctor(Set.copyOf(followed));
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
