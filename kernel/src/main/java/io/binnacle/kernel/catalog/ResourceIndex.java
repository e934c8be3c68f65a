package io.binnacle.kernel.catalog;

import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A list of resources, indexed in each way that [ResourceCatalog] offers. Nobody modifies the
/// maps.
final class ResourceIndex {
  final Map<GroupVersionResource, ServedResource> byAddress = new LinkedHashMap<>();
  final Map<GroupVersionKind, ServedResource> byKind = new HashMap<>();
  final Map<String, Map<String, List<ServedResource>>> byGroup = new LinkedHashMap<>();
  final Map<String, List<String>> versionsByGroup = new LinkedHashMap<>();
  final Map<String, List<ServedResource>> byStoragePath = new HashMap<>();
  final List<ResourceDefinition> definitions;

  /// @param resources in discovery order; a later one replaces an earlier one with its address
  ResourceIndex(List<ServedResource> resources) {
    for (ServedResource resource : resources) {
      byAddress.put(resource.definition().address(), resource);
      byKind.put(resource.definition().kind(), resource);
    }
    byAddress.forEach(
        (address, resource) -> {
          byStoragePath
              .computeIfAbsent(resource.definition().storagePath(), _ -> new ArrayList<>())
              .add(resource);
          byGroup
              .computeIfAbsent(address.group(), _ -> new LinkedHashMap<>())
              .computeIfAbsent(address.version(), _ -> new ArrayList<>())
              .add(resource);
        });
    byGroup.forEach(
        (group, versions) -> versionsByGroup.put(group, List.copyOf(versions.keySet())));
    definitions = byAddress.values().stream().map(ServedResource::definition).toList();
  }
}
