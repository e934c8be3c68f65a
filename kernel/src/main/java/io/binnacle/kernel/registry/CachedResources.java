package io.binnacle.kernel.registry;

import io.binnacle.kernel.metrics.StorageMetrics.CacheState;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The caches of all resources. Finds the cache of a resource, and the caches that hold the object
/// of a storage key. Immutable.
final class CachedResources {
  /// The resources that are cached as long as the store is open. Others are added and removed
  /// together with their CustomResourceDefinitions.
  private final Collection<StoredResource> fixed;

  private final Map<GroupVersionResource, ResourceCache> byResource = new HashMap<>();

  /// The caches by key prefix. A resource has one cache for each conversion: its versions with
  /// equal conversions share a cache.
  private final Map<String, List<ResourceCache>> byPrefix = new HashMap<>();

  /// What a storage key stands for: an object, and the caches that hold it.
  record CachedKey(List<ResourceCache> caches, ObjectKey objectKey) {
    /// The caches of a resource's versions share the stored objects, and index the same fields.
    VersionContext context() {
      return caches.getFirst().versionContext();
    }
  }

  private CachedResources(Collection<StoredResource> fixed) {
    this.fixed = fixed;
  }

  /// @param newCache creates the cache of a resource
  static CachedResources of(
      Collection<StoredResource> fixed, Function<StoredResource, ResourceCache> newCache) {
    CachedResources result = new CachedResources(List.copyOf(fixed));
    result.add(fixed, Map.of(), newCache);
    return result;
  }

  /// Returns the fixed resources together with these changeable ones. Reuses the caches whose
  /// conversions are equal.
  CachedResources withChangeable(
      Collection<StoredResource> changeable, Function<StoredResource, ResourceCache> newCache) {
    CachedResources result = new CachedResources(fixed);
    result.add(fixed, byPrefix, newCache);
    result.add(changeable, byPrefix, newCache);
    return result;
  }

  /// Returns the same resources, where changes also go to additional caches.
  ///
  /// @param additional caches by key prefix
  CachedResources withAdditionalCaches(Map<String, List<ResourceCache>> additional) {
    CachedResources result = new CachedResources(fixed);
    result.byResource.putAll(byResource);
    result.byPrefix.putAll(byPrefix);
    additional.forEach(
        (prefix, caches) -> {
          List<ResourceCache> combined = new ArrayList<>(byPrefix.getOrDefault(prefix, List.of()));
          combined.addAll(caches);
          result.byPrefix.put(prefix, combined);
        });
    return result;
  }

  private void add(
      Collection<StoredResource> resources,
      Map<String, List<ResourceCache>> reusable,
      Function<StoredResource, ResourceCache> newCache) {
    for (StoredResource resource : resources) {
      String prefix = StorageKeys.prefix(resource.definition());
      List<ResourceCache> caches = byPrefix.computeIfAbsent(prefix, _ -> new ArrayList<>(1));
      Optional<ResourceCache> shared = withConversion(caches, resource);
      ResourceCache cache =
          shared
              .or(() -> withConversion(reusable.getOrDefault(prefix, List.of()), resource))
              .orElseGet(() -> newCache.apply(resource));
      if (shared.isEmpty()) {
        caches.add(cache);
      }
      byResource.put(resource.definition().address(), cache);
    }
  }

  private static Optional<ResourceCache> withConversion(
      List<ResourceCache> caches, StoredResource resource) {
    return caches.stream().filter(c -> c.conversion().equals(resource.conversion())).findFirst();
  }

  Optional<ResourceCache> cacheOf(GroupVersionResource address) {
    return Optional.ofNullable(byResource.get(address));
  }

  /// The state of each version of each resource.
  Collection<CacheState> states() {
    return byResource.entrySet().stream()
        .map(e -> new CacheState(e.getKey(), e.getValue().size(), e.getValue().appliedRevision()))
        .toList();
  }

  Collection<ResourceCache> caches() {
    return byPrefix.values().stream().flatMap(List::stream).toList();
  }

  /// Returns, by key prefix, the caches that `others` lacks.
  Map<String, List<ResourceCache>> cachesMissingIn(CachedResources others) {
    Map<String, List<ResourceCache>> missingCaches = new HashMap<>();
    byPrefix.forEach(
        (prefix, caches) -> {
          List<ResourceCache> existing = others.byPrefix.getOrDefault(prefix, List.of());
          // Nearly all lists are equal.
          if (!caches.equals(existing)) {
            Set<ResourceCache> missing = new LinkedHashSet<>(caches);
            existing.forEach(missing::remove);
            if (!missing.isEmpty()) {
              missingCaches.put(prefix, List.copyOf(missing));
            }
          }
        });
    return missingCaches;
  }

  /// Finds the object and the caches of a storage key. The key's prefix has one part or two, as in
  /// `pods` and `services/specs`.
  Optional<CachedKey> find(Bytes storageKey) {
    String key = storageKey.utf8();
    int start = StorageKeys.ROOT.length();
    int first = key.indexOf('/', start);
    if (first < 0) {
      return Optional.empty();
    }
    int end = first + 1;
    List<ResourceCache> caches = byPrefix.get(key.substring(0, end));
    if (caches == null) {
      int second = key.indexOf('/', end);
      if (second < 0) {
        return Optional.empty();
      }
      end = second + 1;
      caches = byPrefix.get(key.substring(0, end));
    }
    return caches == null
        ? Optional.empty()
        : Optional.of(new CachedKey(caches, StorageKeys.parse(key.substring(end))));
  }
}
