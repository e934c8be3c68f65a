package io.binnacle.kernel.catalog;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.name.ApiVersionOrder;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The resources that the server serves. Immutable: a change of the custom resources makes a new
/// catalog of the next generation. Documents that are made from a catalog are cached by its
/// generation. [LiveCatalog] has the current catalog.
///
/// A change, and the search for one resource, take logarithmic time. The lists of all resources are
/// built when they are first needed.
public final class ResourceCatalog {
  /// Resources of one group and version are sorted by name, and the newest version comes first.
  private static final Comparator<ServedResource> DISCOVERY_ORDER =
      Comparator.comparing(
          ResourceCatalog::addressOf,
          Comparator.comparing(GroupVersionResource::group)
              .thenComparing(GroupVersionResource::version, ApiVersionOrder.NEWEST_LAST.reversed())
              .thenComparing(GroupVersionResource::resource));

  private final long generation;
  private final KubernetesFeatures features;
  private final SchemaSet schemas;
  private final ResourceIndex builtIn;

  /// A custom resource replaces a built-in one that only other Kubernetes versions serve.
  private final PersistentTree<GroupResource, Custom> custom;

  private final Lazy<ResourceIndex> all = new Lazy<>(this::indexAll);
  private final Optional<ResourceCatalog> withoutDisabled;

  /// @param versions in discovery order
  private record Custom(GroupResource name, List<ServedResource> versions) {}

  /// @param enabled the built-in resources that the features serve; empty if they serve all
  private ResourceCatalog(
      long generation,
      KubernetesFeatures features,
      SchemaSet schemas,
      ResourceIndex builtIn,
      Optional<ResourceIndex> enabled,
      PersistentTree<GroupResource, Custom> custom) {
    this.generation = generation;
    this.features = features;
    this.schemas = schemas;
    this.builtIn = builtIn;
    this.custom = custom;
    this.withoutDisabled =
        enabled.map(
            index ->
                new ResourceCatalog(
                    generation, features, schemas, index, Optional.empty(), custom));
  }

  /// Returns the first catalog of a server, which has no custom resources.
  ///
  /// @param builtIn the resources in discovery order
  /// @param schemas the schemas of their kinds, and those of `meta.k8s.io`
  public static ResourceCatalog of(
      KubernetesFeatures features, List<? extends ServedResource> builtIn, SchemaSet schemas) {
    List<ServedResource> all = List.copyOf(builtIn);
    List<ServedResource> enabled =
        all.stream().filter(resource -> features.serves(addressOf(resource))).toList();
    return new ResourceCatalog(
        0,
        features,
        schemas,
        new ResourceIndex(all),
        Optional.of(enabled).filter(some -> some.size() < all.size()).map(ResourceIndex::new),
        PersistentTree.empty(Custom::name, Comparator.naturalOrder()));
  }

  /// Returns the next catalog, in which some custom resources have exactly these versions; this
  /// catalog if they already have them.
  ResourceCatalog with(Map<GroupResource, ? extends List<? extends ServedResource>> changed) {
    PersistentTree<GroupResource, Custom> next = custom;
    for (GroupResource name : changed.keySet()) {
      List<ServedResource> versions = new ArrayList<>(changed.get(name));
      versions.sort(DISCOVERY_ORDER);
      if (!versions.equals(customVersions(name))) {
        next = versions.isEmpty() ? next.without(name) : next.with(new Custom(name, versions));
      }
    }
    return next == custom
        ? this
        : new ResourceCatalog(
            generation + 1,
            features,
            schemas,
            builtIn,
            withoutDisabled.map(enabled -> enabled.builtIn),
            next);
  }

  private static GroupVersionResource addressOf(ServedResource resource) {
    return resource.definition().address();
  }

  private List<ServedResource> customVersions(GroupResource name) {
    return custom.get(name).map(Custom::versions).orElse(List.of());
  }

  private ResourceIndex indexAll() {
    if (custom.size() == 0) {
      return builtIn;
    }
    List<ServedResource> resources = new ArrayList<>();
    custom.range(GroupResource.startOf(""), _ -> true).forEach(c -> resources.addAll(c.versions()));
    resources.sort(DISCOVERY_ORDER);
    resources.addAll(0, builtIn.byAddress.values());
    return new ResourceIndex(resources);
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
    for (ServedResource resource : customVersions(GroupResource.of(address))) {
      if (addressOf(resource).version().equals(address.version())) {
        return Optional.of(resource);
      }
    }
    return Optional.ofNullable(builtIn.byAddress.get(address));
  }

  public Optional<ResourceDefinition> ofKind(GroupVersionKind kind) {
    String group = kind.group();
    for (Custom each : custom.range(GroupResource.startOf(group), at -> at.group().equals(group))) {
      for (ServedResource resource : each.versions()) {
        if (resource.definition().kind().equals(kind)) {
          return Optional.of(resource.definition());
        }
      }
    }
    return Optional.ofNullable(builtIn.byKind.get(kind)).map(ServedResource::definition);
  }

  /// Returns the definitions of all resources by group and version, in discovery order.
  public List<ResourceDefinition> all() {
    return all.get().definitions;
  }

  /// Returns all resources by group and version, in discovery order.
  public Collection<ServedResource> allServed() {
    return all.get().byAddress.values();
  }

  /// Returns the groups in discovery order with their versions, the preferred one first.
  public Map<String, List<String>> groups() {
    return all.get().versionsByGroup;
  }

  /// Returns whether a group has built-in resources.
  public boolean isBuiltIn(String group) {
    return builtIn.byGroup.containsKey(group);
  }

  /// Returns the resources of a group and version, sorted by name; none if it is not served.
  public List<ServedResource> of(String group, String version) {
    return Collections.unmodifiableList(
        all.get().byGroup.getOrDefault(group, Map.of()).getOrDefault(version, List.of()));
  }

  /// Returns all versions and groups in which the objects of a resource are served, itself
  /// included.
  public List<ServedResource> equivalents(ResourceDefinition resource) {
    String path = resource.storagePath();
    List<ServedResource> ofBuiltIn = builtIn.byStoragePath.getOrDefault(path, List.of());
    List<ServedResource> ofCustom = customVersions(GroupResource.of(resource.address()));
    if (ofBuiltIn.isEmpty() || ofCustom.isEmpty()) {
      return Collections.unmodifiableList(ofBuiltIn.isEmpty() ? ofCustom : ofBuiltIn);
    }
    return Collections.unmodifiableList(all.get().byStoragePath.getOrDefault(path, List.of()));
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
