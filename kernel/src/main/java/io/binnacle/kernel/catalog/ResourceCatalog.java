package io.binnacle.kernel.catalog;

import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The resources that the server serves. Immutable: a change of the custom resources makes a new
/// catalog of the next generation. Documents that are made from a catalog are cached by its
/// generation. [LiveCatalog] has the current catalog.
public final class ResourceCatalog {
  private final long generation;
  private final KubernetesFeatures features;
  private final SchemaSet schemas;
  private final List<ServedResource> builtIn;
  private final Map<GroupVersionResource, ServedResource> byAddress;
  private final Map<GroupVersionKind, ServedResource> byKind;
  private final List<ResourceDefinition> definitions;
  private final Map<String, Map<String, List<ServedResource>>> byGroup = new LinkedHashMap<>();
  private final Map<String, List<String>> groups = new LinkedHashMap<>();
  private final Map<String, List<ServedResource>> byStoragePath = new HashMap<>();
  private final Optional<ResourceCatalog> withoutDisabled;

  private ResourceCatalog(
      long generation,
      KubernetesFeatures features,
      SchemaSet schemas,
      List<ServedResource> builtIn,
      Collection<? extends ServedResource> customResources) {
    this.generation = generation;
    this.features = features;
    this.schemas = schemas;
    this.builtIn = builtIn;
    List<ServedResource> all = new ArrayList<>(builtIn);
    all.addAll(customResources);
    Map<GroupVersionResource, ServedResource> addresses = new LinkedHashMap<>();
    Map<GroupVersionKind, ServedResource> kinds = new LinkedHashMap<>();
    for (ServedResource resource : all) {
      // A custom resource replaces a built-in one that only other Kubernetes versions serve.
      addresses.put(resource.definition().address(), resource);
      kinds.put(resource.definition().kind(), resource);
    }
    this.byAddress = addresses;
    this.byKind = kinds;
    this.definitions = addresses.values().stream().map(ServedResource::definition).toList();
    addresses
        .values()
        .forEach(
            resource ->
                byStoragePath
                    .computeIfAbsent(resource.definition().storagePath(), _ -> new ArrayList<>())
                    .add(resource));
    addresses.forEach(
        (address, resource) ->
            byGroup
                .computeIfAbsent(address.group(), _ -> new LinkedHashMap<>())
                .computeIfAbsent(address.version(), _ -> new ArrayList<>())
                .add(resource));
    byGroup.forEach((group, versions) -> groups.put(group, List.copyOf(versions.keySet())));
    List<ServedResource> enabled =
        builtIn.stream().filter(r -> features.serves(r.definition().address())).toList();
    this.withoutDisabled =
        enabled.size() == builtIn.size()
            ? Optional.empty()
            : Optional.of(
                new ResourceCatalog(generation, features, schemas, enabled, customResources));
  }

  /// Returns the first catalog of a server, which has no custom resources.
  ///
  /// @param builtIn the resources in discovery order
  /// @param schemas the schemas of their kinds, and those of `meta.k8s.io`
  public static ResourceCatalog of(
      KubernetesFeatures features, List<? extends ServedResource> builtIn, SchemaSet schemas) {
    return new ResourceCatalog(0, features, schemas, List.copyOf(builtIn), List.of());
  }

  /// Returns the next catalog, with the built-in resources and these custom ones, which are in
  /// discovery order.
  ResourceCatalog withCustomResources(Collection<? extends ServedResource> customResources) {
    return new ResourceCatalog(generation + 1, features, schemas, builtIn, customResources);
  }

  /// Returns what clients see: this catalog without the built-in resources that its features
  /// disable. The server itself still uses those, so that their objects stay in force.
  public ResourceCatalog enabled() {
    return withoutDisabled.orElse(this);
  }

  /// Returns a number that each change raises.
  public long generation() {
    return generation;
  }

  public Optional<ResourceDefinition> find(GroupVersionResource address) {
    return findServed(address).map(ServedResource::definition);
  }

  public Optional<ServedResource> findServed(GroupVersionResource address) {
    return Optional.ofNullable(byAddress.get(address));
  }

  public Optional<ResourceDefinition> ofKind(GroupVersionKind kind) {
    return Optional.ofNullable(byKind.get(kind)).map(ServedResource::definition);
  }

  /// Returns the definitions of all resources by group and version, in discovery order.
  public List<ResourceDefinition> all() {
    return definitions;
  }

  /// Returns all resources by group and version, in discovery order.
  public Collection<ServedResource> allServed() {
    return byAddress.values();
  }

  /// Returns the groups in discovery order with their versions, the preferred one first.
  public Map<String, List<String>> groups() {
    return groups;
  }

  /// Returns whether a group has built-in resources.
  public boolean isBuiltIn(String group) {
    return builtIn.stream().anyMatch(r -> r.definition().address().group().equals(group));
  }

  /// Returns the resources of a group and version, sorted by name; none if it is not served.
  public List<ServedResource> of(String group, String version) {
    return Collections.unmodifiableList(
        byGroup.getOrDefault(group, Map.of()).getOrDefault(version, List.of()));
  }

  /// Returns all versions and groups in which the objects of a resource are served, itself
  /// included.
  public List<ServedResource> equivalents(ResourceDefinition resource) {
    return Collections.unmodifiableList(
        byStoragePath.getOrDefault(resource.storagePath(), List.of()));
  }

  /// Returns the version and the feature gates to which the built-in resources belong.
  public KubernetesFeatures features() {
    return features;
  }

  /// Returns the schemas of the built-in kinds and the types in them.
  public SchemaSet schemas() {
    return schemas;
  }
}
