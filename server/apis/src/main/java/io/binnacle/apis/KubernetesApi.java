package io.binnacle.apis;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apis.allocation.StoredAllocations;
import io.binnacle.apis.core.event.EventKind;
import io.binnacle.apis.defaults.Defaulter;
import io.binnacle.apis.defaults.TypeDefault;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.kind.BuiltInResource;
import io.binnacle.apis.kind.ClusterLookups;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.ResourceHandlers;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The built-in API for one Kubernetes version and its feature gates. Immutable, so all such
/// servers in a process can share one instance.
///
/// @param kinds in discovery order, including the disabled ones and those of other Kubernetes
///   versions, but no disabled beta version of a stable kind
/// @param completeCatalog has the features, the schemas, and a resource for each kind
public record KubernetesApi(
    List<KindDefinition> kinds, Defaulter defaulter, ResourceCatalog completeCatalog) {

  public KubernetesApi {
    kinds = List.copyOf(kinds);
  }

  static KubernetesApi of(KubernetesFeatures features, List<KindDefinition> kinds) {
    Defaulter defaulter = new Defaulter(defaults(kinds));
    return new KubernetesApi(
        kinds,
        defaulter,
        ResourceCatalog.of(
            features,
            BuiltInResource.all(kinds, defaulter),
            BuiltInSchemas.of(features.version())));
  }

  /// Returns the API of a release in which all resources are enabled that flags can enable.
  public static KubernetesApi withOptionalApis(KubernetesRelease release) {
    return BuiltInApis.of(OptionalApis.allOf(release));
  }

  /// The types of a beta version also have the defaults of the stable types with the same names.
  private static List<TypeDefault> defaults(List<KindDefinition> kinds) {
    List<TypeDefault> own = kinds.stream().flatMap(kind -> kind.defaults().stream()).toList();
    Stream<TypeDefault> inherited =
        kinds.stream()
            .map(kind -> kind.resource().address())
            .filter(address -> address.version().contains("beta"))
            .map(address -> BuiltInSchemas.goPackage(address.group()) + "." + address.version())
            .distinct()
            .flatMap(beta -> own.stream().flatMap(entry -> entry.inBetaPackage(beta).stream()));
    return Stream.concat(own.stream(), inherited).toList();
  }

  public KubernetesFeatures features() {
    return completeCatalog.features();
  }

  /// Returns the resources that clients can use.
  public ResourceCatalog catalog() {
    return completeCatalog.enabled();
  }

  /// Returns the resources that the object store must know: the served ones, and those that are
  /// stored but not served.
  public List<StoredResource> storedResources(Duration eventTtl) {
    return Stream.concat(
            Stream.of(new StoredResource(StoredAllocations.NODE_PORTS, StorageConversion.none())),
            completeCatalog.allServed().stream().map(StoredResource::of))
        .map(
            stored ->
                EventKind.isEvent(stored.definition()) ? stored.expiringAfter(eventTtl) : stored)
        .toList();
  }

  /// Returns the dispatcher of one server, for built-in and custom resources.
  public OperationDispatcher dispatcher(ApiDependencies server) {
    Map<GroupVersionResource, ResourceHandlers> handlers = new HashMap<>();
    ClusterLookups lookups = server.lookups();
    kinds.forEach(kind -> handlers.put(kind.resource().address(), kind.handlers(server, lookups)));
    return server.engine().dispatcher(handlers);
  }
}
