package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.kernel.metrics.StorageMetrics.CacheState;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The caches of all resources. Finds the cache of a resource, and the caches that hold the object
/// of a storage key. Immutable.
final class CachedResources {
  /// The resources that are cached as long as the store is open.
  private final Map<GroupVersionResource, ResourceCache> fixed;

  /// Their caches by key prefix. A resource has one cache for each conversion: its versions with
  /// equal conversions share a cache.
  private final Map<String, List<ResourceCache>> fixedByPrefix;

  /// The resources that come and go. They are in trees, so that a change does not copy the others.
  private final PersistentTree<GroupResource, Changeable> changeable;

  private final PersistentTree<String, Changeable> changeableByPrefix;

  /// @param caches get the changes, even before or after readers use them
  private record Changeable(
      GroupResource name,
      String prefix,
      Map<GroupVersionResource, ResourceCache> versions,
      List<ResourceCache> caches) {}

  /// The steps by which resources are replaced.
  ///
  /// @param loading serves the old resources, but changes also go to the added caches
  /// @param added by key prefix
  record Replacement(
      CachedResources loading,
      CachedResources after,
      Map<String, List<ResourceCache>> added,
      List<ResourceCache> removed) {}

  /// What a storage key stands for: an object, and the caches that hold it.
  record CachedKey(List<ResourceCache> caches, ObjectKey objectKey) {
    /// The caches of a resource's versions share the stored objects, and index the same fields.
    VersionContext context() {
      return caches.getFirst().versionContext();
    }
  }

  private CachedResources(
      Map<GroupVersionResource, ResourceCache> fixed,
      Map<String, List<ResourceCache>> fixedByPrefix,
      PersistentTree<GroupResource, Changeable> changeable,
      PersistentTree<String, Changeable> changeableByPrefix) {
    this.fixed = fixed;
    this.fixedByPrefix = fixedByPrefix;
    this.changeable = changeable;
    this.changeableByPrefix = changeableByPrefix;
  }

  /// @param newCache creates the cache of a resource
  static CachedResources of(
      Collection<StoredResource> resources, Function<StoredResource, ResourceCache> newCache) {
    Map<GroupVersionResource, ResourceCache> byAddress = new HashMap<>();
    Map<String, List<ResourceCache>> byPrefix = new HashMap<>();
    for (StoredResource resource : resources) {
      List<ResourceCache> caches =
          byPrefix.computeIfAbsent(
              StorageKeys.prefix(resource.definition()), _ -> new ArrayList<>(1));
      byAddress.put(resource.definition().address(), findOrAdd(caches, resource, newCache));
    }
    return new CachedResources(
        byAddress,
        byPrefix,
        PersistentTree.empty(Changeable::name, Comparator.naturalOrder()),
        PersistentTree.empty(Changeable::prefix, Comparator.naturalOrder()));
  }

  private static ResourceCache findOrAdd(
      List<ResourceCache> caches,
      StoredResource resource,
      Function<StoredResource, ResourceCache> newCache) {
    for (ResourceCache cache : caches) {
      if (cache.conversion().equals(resource.conversion())) {
        return cache;
      }
    }
    caches.add(newCache.apply(resource));
    return caches.getLast();
  }

  /// Plans to replace all versions of some resources. Reuses the caches whose conversions are
  /// equal.
  Replacement replacing(
      Map<GroupResource, List<StoredResource>> changed,
      Function<StoredResource, ResourceCache> newCache) {
    CachedResources loading = this;
    CachedResources after = this;
    Map<String, List<ResourceCache>> added = new HashMap<>();
    List<ResourceCache> removed = new ArrayList<>();
    for (Map.Entry<GroupResource, List<StoredResource>> entry : changed.entrySet()) {
      GroupResource name = entry.getKey();
      Optional<Changeable> old = changeable.get(name);
      List<ResourceCache> oldCaches = old.map(Changeable::caches).orElse(List.of());
      List<ResourceCache> caches = new ArrayList<>(oldCaches);
      Map<GroupVersionResource, ResourceCache> versions = new HashMap<>();
      for (StoredResource version : entry.getValue()) {
        versions.put(version.definition().address(), findOrAdd(caches, version, newCache));
      }
      oldCaches.stream().filter(cache -> !versions.containsValue(cache)).forEach(removed::add);
      if (versions.isEmpty()) {
        after = old.map(after::without).orElse(after);
        continue;
      }
      String prefix = StorageKeys.prefix(entry.getValue().getFirst().definition());
      if (caches.size() > oldCaches.size()) {
        added.put(prefix, caches.subList(oldCaches.size(), caches.size()));
      }
      Map<GroupVersionResource, ResourceCache> oldVersions =
          old.map(Changeable::versions).orElse(Map.of());
      loading = loading.with(new Changeable(name, prefix, oldVersions, caches));
      List<ResourceCache> used = caches.stream().filter(versions::containsValue).toList();
      after = after.with(new Changeable(name, prefix, versions, used));
    }
    return new Replacement(loading, after, added, removed);
  }

  private CachedResources with(Changeable resource) {
    return new CachedResources(
        fixed, fixedByPrefix, changeable.with(resource), changeableByPrefix.with(resource));
  }

  private CachedResources without(Changeable resource) {
    return new CachedResources(
        fixed,
        fixedByPrefix,
        changeable.without(resource.name()),
        changeableByPrefix.without(resource.prefix()));
  }

  private Iterable<Changeable> allChangeable() {
    return changeableByPrefix.range("", _ -> true);
  }

  Optional<ResourceCache> cacheOf(GroupVersionResource address) {
    Optional<Changeable> hiding = changeable.get(GroupResource.of(address));
    ResourceCache cache = hiding.isEmpty() ? null : hiding.get().versions().get(address);
    return Optional.ofNullable(cache == null ? fixed.get(address) : cache);
  }

  /// The state of each version of each resource.
  Collection<CacheState> states() {
    Map<GroupVersionResource, ResourceCache> all = new HashMap<>(fixed);
    allChangeable().forEach(resource -> all.putAll(resource.versions()));
    return all.entrySet().stream()
        .map(e -> new CacheState(e.getKey(), e.getValue().size(), e.getValue().appliedRevision()))
        .toList();
  }

  Collection<ResourceCache> caches() {
    List<ResourceCache> all = new ArrayList<>();
    fixedByPrefix.values().forEach(all::addAll);
    allChangeable().forEach(resource -> all.addAll(resource.caches()));
    return all;
  }

  private List<ResourceCache> cachesWithPrefix(String prefix) {
    List<ResourceCache> ofFixed = fixedByPrefix.getOrDefault(prefix, List.of());
    Optional<Changeable> other = changeableByPrefix.get(prefix);
    if (other.isEmpty() || ofFixed.isEmpty()) {
      return other.map(Changeable::caches).orElse(ofFixed);
    }
    return Stream.concat(ofFixed.stream(), other.get().caches().stream()).toList();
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
    List<ResourceCache> caches = cachesWithPrefix(key.substring(0, end));
    if (caches.isEmpty()) {
      int second = key.indexOf('/', end);
      if (second < 0) {
        return Optional.empty();
      }
      end = second + 1;
      caches = cachesWithPrefix(key.substring(0, end));
    }
    return caches.isEmpty()
        ? Optional.empty()
        : Optional.of(new CachedKey(caches, StorageKeys.parse(key.substring(end))));
  }
}
