package io.binnacle.kernel.operation;

import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.outbound.Proxy;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.AllocationSources;
import io.binnacle.kernel.strategy.ClusterLookups;
import io.binnacle.kernel.strategy.IpFamily;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import java.time.Clock;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Creates the operations and the dispatcher for them.
public final class ResourceDispatcherFactory {
  private ResourceDispatcherFactory() {}

  /// The parts of the server that the operations use.
  ///
  /// @param catalog the current resources
  /// @param store stores the objects; it must also know [#internalResources]
  /// @param admission runs the admission plugins
  /// @param families the IP families of Services, the default one first
  /// @param authorizer checks the permission to create on update
  /// @param verbs checks the permission for an unsafe deletion
  /// @param refusal returns why a user is not authorized; empty when the user is authorized
  /// @param reviewers the reviewers by `resource.group`, e.g. `tokenreviews.authentication.k8s.io`,
  ///   or by `serviceaccounts/token`
  /// @param connections the settings for proxying to nodes, pods and services
  /// @param storeProblem the current error of the store, if any
  public record Parts(
      LiveCatalog catalog,
      ObjectStore store,
      AdmissionControl admission,
      List<IpFamily> families,
      CreateOnUpdateAuthorizer authorizer,
      VerbAuthorizer verbs,
      Function<ResourceAccess, Optional<String>> refusal,
      Map<String, Reviewer> reviewers,
      Connections connections,
      Supplier<Optional<String>> storeProblem,
      Clock clock,
      RandomGenerator random) {}

  /// The settings for proxying to nodes, pods and services.
  ///
  /// @param proxy the proxy
  /// @param addressTypes the address types of nodes, the preferred one first
  /// @param authorizer checks the permission to create, which connecting to pods needs
  public record Connections(Proxy proxy, List<String> addressTypes, ConnectAuthorizer authorizer) {
    /// kube-apiserver's default order.
    public static final List<String> USUAL_ADDRESS_TYPES =
        List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

    public Connections {
      addressTypes = List.copyOf(addressTypes);
    }
  }

  /// Resources that are stored but not served.
  public static List<StoredResource> internalResources() {
    return List.of(new StoredResource(StoredAllocations.NODE_PORTS, StorageConversion.none()));
  }

  public static OperationDispatcher of(Parts parts) {
    ObjectStore store = parts.store();
    LiveCatalog catalog = parts.catalog();
    StoredAllocations allocations =
        new StoredAllocations(store, catalog.get(), parts.clock(), parts.random());
    ClusterLookups lookups =
        new ClusterLookups(
            new AllocationSources(
                parts.families(),
                new StoredServiceIpRanges(store, catalog.get()),
                allocations,
                parts.random()),
            namespace -> hasAdminAccess(store, catalog.get(), namespace),
            parts.refusal());
    WriteSteps steps = new WriteSteps(parts.admission(), lookups, parts.clock(), parts.random());
    ObjectDecoder decoder = new ObjectDecoder(catalog);
    TableRendering tables = new TableRendering(parts.clock());
    ProtobufRendering protobuf = new ProtobufRendering(catalog.get().schemas());
    Rendering rendering = new Rendering(tables, protobuf);
    ListRendering lists = new ListRendering(rendering, tables, protobuf);
    ObjectWriter writer = new ObjectWriter(store, steps, allocations);
    ObjectDeleter deleter = new ObjectDeleter(store, steps, allocations);
    WatchOperation watch =
        new WatchOperation(store, new WatchEncoding(tables, protobuf), parts.random());
    ListOperation list = new ListOperation(store, watch, lists);

    Map<Verb, Operation> verbs = new EnumMap<>(Verb.class);
    verbs.put(Verb.GET, new GetOperation(store, rendering));
    verbs.put(Verb.LIST, list);
    verbs.put(Verb.WATCH, watch);
    verbs.put(Verb.CREATE, new CreateOperation(decoder, writer, rendering));
    verbs.put(Verb.UPDATE, new UpdateOperation(decoder, writer, rendering, parts.authorizer()));
    verbs.put(
        Verb.PATCH, new PatchOperation(decoder, writer, steps, rendering, parts.authorizer()));
    verbs.put(
        Verb.DELETE,
        new DeleteOperation(decoder, deleter, new UnsafeDeleter(store, parts.verbs()), rendering));
    verbs.put(Verb.DELETE_COLLECTION, new DeleteCollectionOperation(decoder, list, deleter, lists));

    Map<String, Operation> special = new HashMap<>();
    parts
        .reviewers()
        .forEach(
            (resource, reviewer) ->
                special.put(
                    "create " + resource,
                    new ReviewOperation(decoder, steps, rendering, reviewer)));
    BindingOperation binding = new BindingOperation(catalog, decoder, store, steps, rendering);
    special.put("create pods/binding", binding);
    special.put("create bindings", binding);
    ConnectSteps connectSteps = new ConnectSteps(catalog, store, parts.admission());
    special.putAll(connections(parts, connectSteps));
    special.put(
        "create pods/eviction",
        new EvictionOperation(
            decoder,
            store,
            new DisruptionBudgets(catalog, store, steps),
            deleter,
            steps,
            rendering));
    special.put(
        "list componentstatuses",
        new ComponentStatusOperation(rendering, parts.storeProblem(), Verb.LIST));
    special.put(
        "get componentstatuses",
        new ComponentStatusOperation(rendering, parts.storeProblem(), Verb.GET));
    return new DeepBodyDispatcher(new ResourceDispatcher(catalog, verbs, special));
  }

  /// The operations that connect to nodes, pods and services.
  private static Map<String, Operation> connections(Parts parts, ConnectSteps connectSteps) {
    Connections settings = parts.connections();
    Proxy proxy = settings.proxy();
    KubeletLocator kubelets = new KubeletLocator(connectSteps, settings.addressTypes());
    ProxyBackends backends = new ProxyBackends(connectSteps, kubelets, parts.random());
    Map<String, Operation> operations = new HashMap<>();
    operations.put("get pods/log", new PodLogOperation(connectSteps, kubelets, proxy));
    Map.of("exec", "exec", "attach", "attach", "portforward", "portForward")
        .forEach(
            (subresource, path) -> {
              Operation stream =
                  new PodStreamOperation(
                      connectSteps, kubelets, proxy, settings.authorizer(), path);
              operations.put("get pods/" + subresource, stream);
              operations.put("create pods/" + subresource, stream);
            });
    for (Verb verb : List.of(Verb.GET, Verb.CREATE, Verb.UPDATE, Verb.PATCH, Verb.DELETE)) {
      operations.put(
          verb.word() + " nodes/proxy", new ProxyOperation(connectSteps, proxy, backends::node));
      operations.put(
          verb.word() + " pods/proxy", new ProxyOperation(connectSteps, proxy, backends::pod));
      operations.put(
          verb.word() + " services/proxy",
          new ProxyOperation(connectSteps, proxy, backends::service));
    }
    return operations;
  }

  private static boolean hasAdminAccess(
      ObjectStore store, ResourceCatalog catalog, String namespace) {
    return store
        .get(
            requireResource(catalog, GroupVersionResource.core("namespaces")),
            new ObjectKey("", namespace),
            ResourceVersions.NEWEST,
            Deadline.usual())
        .flatMap(version -> version.labels().text("resource.kubernetes.io/admin-access"))
        .filter("true"::equals)
        .isPresent();
  }

  private static ResourceDefinition requireResource(
      ResourceCatalog catalog, GroupVersionResource address) {
    return catalog
        .find(address)
        .orElseThrow(() -> new IllegalStateException("the catalogue has no " + address));
  }
}
