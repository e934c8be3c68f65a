package io.binnacle.discovery;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.discovery.DiscoveredGroups.DiscoveredVersion;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Creates the documents of aggregated discovery (KEP-3352) at `/api` and `/apis`: each is an
/// `apidiscovery.k8s.io/v2 APIGroupDiscoveryList`.
final class AggregatedDiscovery {
  private AggregatedDiscovery() {}

  /// @param groups the groups of the document: for `/api` only the core group, for `/apis` all
  ///   others
  static ObjectValue of(ResourceCatalog catalog, DiscoveredGroups discovered, List<String> groups) {
    List<Value> items = new ArrayList<>();
    for (String group : groups) {
      items.add(group(catalog, group, discovered.versions(group)));
    }
    return ObjectValue.builder()
        .put("kind", "APIGroupDiscoveryList")
        .put("apiVersion", "apidiscovery.k8s.io/v2")
        .put("metadata", ObjectValue.empty())
        .put("items", new ListValue(items))
        .build();
  }

  private static ObjectValue group(
      ResourceCatalog catalog, String group, List<DiscoveredVersion> versions) {
    List<Value> entries = new ArrayList<>();
    for (DiscoveredVersion version : versions) {
      List<Value> resources =
          version
              .remote()
              .map(RemoteVersion::resources)
              .orElseGet(
                  () ->
                      catalog.of(group, version.version()).stream()
                          .<Value>map(AggregatedDiscovery::resource)
                          .toList());
      boolean isStale = version.remote().filter(RemoteVersion::isStale).isPresent();
      ObjectValue.Builder entry = ObjectValue.builder().put("version", version.version());
      if (!resources.isEmpty()) {
        entry.put("resources", new ListValue(resources));
      }
      entries.add(entry.put("freshness", isStale ? "Stale" : "Current").build());
    }
    return ObjectValue.builder()
        .put(
            "metadata",
            group.isEmpty() ? ObjectValue.empty() : ObjectValue.of("name", Value.of(group)))
        .put("versions", new ListValue(entries))
        .build();
  }

  private static ObjectValue resource(ServedResource served) {
    ResourceDefinition resource = served.definition();
    // Upstream omits group and version in the kinds of built-in resources.
    boolean showsGroup = served.customResourceDefinition().isPresent();
    ObjectValue.Builder entry =
        ObjectValue.builder()
            .put("resource", resource.address().resource())
            .put("responseKind", kind(resource.kind(), showsGroup))
            .put("scope", resource.namespaced() ? "Namespaced" : "Cluster")
            .put("singularResource", resource.singular())
            .put("verbs", TextLists.of(served.discoveryVerbs()));
    if (!resource.shortNames().isEmpty()) {
      entry.put("shortNames", TextLists.of(resource.shortNames()));
    }
    if (!resource.categories().isEmpty()) {
      entry.put("categories", TextLists.of(resource.categories()));
    }
    if (!resource.subresources().isEmpty()) {
      entry.put(
          "subresources",
          new ListValue(
              resource.subresources().stream()
                  .<Value>map(subresource -> subresource(subresource, showsGroup))
                  .toList()));
    }
    return entry.build();
  }

  private static ObjectValue subresource(SubresourceDefinition subresource, boolean showsGroup) {
    return ObjectValue.builder()
        .put("subresource", subresource.name())
        .put("responseKind", kind(subresource.kind(), showsGroup || subresource.hasForeignKind()))
        .put("verbs", TextLists.of(subresource.verbs()))
        .build();
  }

  private static ObjectValue kind(GroupVersionKind kind, boolean showsGroup) {
    return ObjectValue.builder()
        .put("group", showsGroup ? kind.group() : "")
        .put("version", showsGroup ? kind.version() : "")
        .put("kind", kind.kind())
        .build();
  }
}
