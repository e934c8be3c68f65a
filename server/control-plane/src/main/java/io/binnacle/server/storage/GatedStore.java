package io.binnacle.server.storage;

import io.binnacle.cluster.join.FormationEndpoint;
import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.dashboard.DashboardStore;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The store as requests see it. Until the store can serve a request, the answer is that the server
/// is starting. Thread-safe.
public final class GatedStore {
  private final Supplier<Optional<StoreServices>> services;
  private final Supplier<Optional<OpenStore>> open;
  private final StartupErrors errors;
  private final Optional<FormationEndpoint> formation;

  /// @param services returns empty until the store has started
  /// @param open returns empty until the watch cache is loaded, which needs a quorum
  /// @param formation empty for a server without a cluster secret
  public GatedStore(
      Supplier<Optional<StoreServices>> services,
      Supplier<Optional<OpenStore>> open,
      StartupErrors errors,
      Optional<FormationEndpoint> formation) {
    this.formation = formation;
    this.services = services;
    this.open = open;
    this.errors = errors;
  }

  public boolean isStarted() {
    return services.get().isPresent();
  }

  /// Answers the requests of joining servers; returns empty for any other request.
  public Optional<Response> answerJoinRequest(RawRequest request, AuditTrail audit) {
    return request.path().equals(JoinHandler.PATH)
        ? services.get().orElseThrow(errors::error).join().answer(request, audit)
        : formation.flatMap(endpoint -> endpoint.answer(request, audit));
  }

  /// Answers requests to the paths for operators; returns empty for any other path.
  public Optional<Response> answerOperatorRequest(RawRequest request) {
    if (!isStarted() && request.path().startsWith("/binnacle/")) {
      throw errors.error();
    }
    for (PathHandler handler : services.get().map(StoreServices::operatorPaths).orElse(List.of())) {
      Optional<Response> answer = handler.answer(request);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  /// Handles a request for objects.
  public Response dispatch(OperationRequest request) {
    return open.get().orElseThrow(errors::error).operations().dispatch(request);
  }

  public Optional<ObjectStore> objects() {
    return open.get().map(OpenStore::objects);
  }

  /// The objects of a resource that are in memory; empty while the store is not open.
  public Optional<ResourceSnapshot> cached(ResourceDefinition resource) {
    return objects().flatMap(objects -> objects.cached(resource));
  }

  public DashboardStore dashboard() {
    return ready().dashboard();
  }

  /// How many objects each served resource has. Resources that show the same objects, such as the
  /// two of Events, are counted once.
  public Map<GroupVersionResource, Integer> objectCounts(ResourceCatalog catalog) {
    ObjectStore store = ready().objects();
    Map<GroupVersionResource, Integer> counts = new LinkedHashMap<>();
    Set<String> counted = new HashSet<>();
    for (ResourceDefinition resource : catalog.all()) {
      if (resource.isStored() && counted.add(resource.storagePath())) {
        store.count(resource).ifPresent(count -> counts.put(resource.address(), count));
      }
    }
    return counts;
  }

  private OpenStore ready() {
    return open.get().filter(store -> store.objects().isReady()).orElseThrow(errors::error);
  }
}
