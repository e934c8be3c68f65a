package io.binnacle.server.runtime;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apis.apiextensions.PluginConversion;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.controller.ApiResource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Describes the served resources for plugins.
public final class ApiResources {
  /// Controllers ask in each reconciliation, and a cluster can have thousands of CRDs.
  private static final BoundedCache<ResourceCatalog, List<ApiResource>> DESCRIBED =
      BoundedCache.whileKeyReferenced();

  private ApiResources() {}

  /// Returns each resource whose objects can be listed and watched, in the version that clients
  /// prefer. A hidden one follows only if clients know neither its name nor its kind.
  public static List<ApiResource> of(ResourceCatalog current) {
    return DESCRIBED.getWithoutWaiting(current, () -> describeAll(current));
  }

  private static List<ApiResource> describeAll(ResourceCatalog current) {
    Map<String, ApiResource> resources = new LinkedHashMap<>();
    Set<String> kinds = new HashSet<>();
    for (ServedResource served : storedByPreference(current.enabled())) {
      kinds.add(served.definition().kind().qualifiedKind());
      resources.putIfAbsent(
          served.definition().address().qualifiedResource(), describe(served, current));
    }
    for (ServedResource hidden : storedByPreference(current)) {
      if (!kinds.contains(hidden.definition().kind().qualifiedKind())) {
        resources.putIfAbsent(
            hidden.definition().address().qualifiedResource(), describe(hidden, current));
      }
    }
    return List.copyOf(resources.values());
  }

  private static List<ServedResource> storedByPreference(ResourceCatalog catalog) {
    List<ServedResource> all = new ArrayList<>();
    catalog
        .groups()
        .forEach(
            (group, versions) ->
                versions.forEach(version -> all.addAll(catalog.of(group, version))));
    all.removeIf(served -> !served.definition().isStored());
    all.sort(PluginConversion.NEEDED_LAST);
    return all;
  }

  private static ApiResource describe(ServedResource served, ResourceCatalog catalog) {
    ResourceDefinition definition = served.definition();
    return new ApiResource(
        definition.address(),
        definition.kind().kind(),
        definition.namespaced(),
        DormantResources.isDormant(catalog, definition.address())
            ? OptionalApis.DORMANT_VERBS
            : HashTables.setOf(served.discoveryVerbs()));
  }
}
