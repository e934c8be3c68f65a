package io.binnacle.server.doctor;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Tells what fills the storage quota, and which objects cannot be decrypted. Reads the watch
/// cache. Thread-safe.
public final class StoredObjectChecks {
  private static final int LISTED_RESOURCES = 3;

  /// The count visits every object, and the checks run every few seconds.
  private static final Duration REUSED_FOR = Duration.ofMinutes(1);

  private final Supplier<ResourceCatalog> catalog;
  private final Supplier<Optional<ObjectStore>> store;

  private List<Usage> largest = List.of();
  private Deadline countAgainAt = Deadline.after(Duration.ZERO);

  /// @param percent of the size of all objects
  /// @param namespace where most of the resource's size is; empty if it is cluster-scoped
  private record Usage(String resource, long percent, String namespace) {
    @Override
    public String toString() {
      return resource
          + " "
          + percent
          + "%"
          + (namespace.isEmpty() ? "" : " (most in the namespace " + namespace + ")");
    }
  }

  /// @param store returns empty while the objects are not loaded
  public StoredObjectChecks(
      Supplier<ResourceCatalog> catalog, Supplier<Optional<ObjectStore>> store) {
    this.catalog = catalog;
    this.store = store;
  }

  /// Returns the objects of a built-in resource without parsing them; none before they are loaded.
  Iterable<ObjectVersion> cached(GroupVersionResource resource) {
    return catalog
        .get()
        .find(resource)
        .flatMap(definition -> store.get().map(objects -> objects.cachedReadable(definition, "")))
        .orElse(List.of());
  }

  /// Adds the largest resources to a finding about the quota, and returns any other unchanged.
  synchronized Finding explain(Finding finding) {
    if (!finding.check().equals(Check.QUOTA.id())) {
      return finding;
    }
    if (largest.isEmpty() || countAgainAt.passed()) {
      largest = store.get().map(this::count).orElse(List.of());
      countAgainAt = Deadline.after(REUSED_FOR);
    }
    if (largest.isEmpty()) {
      return finding;
    }
    return Check.QUOTA.finding(
        finding.severity(),
        finding.message()
            + "; the largest resources are "
            + largest.stream().map(Usage::toString).collect(Collectors.joining(", ")),
        (largest.getFirst().resource().equals("events") ? "lower --event-ttl, " : "")
            + finding.remedy());
  }

  /// Returns a finding for each resource with objects that this server has no key for.
  List<Finding> undecryptable() {
    List<Finding> findings = new ArrayList<>();
    for (ResourceDefinition resource : storedResources()) {
      int count = store.get().map(objects -> objects.unreadableCount(resource)).orElse(0);
      String name = resource.address().qualifiedResource();
      if (count > 0) {
        findings.add(
            Check.ENCRYPTION_KEYS
                .critical(
                    "the server cannot decrypt " + count + " of the " + name,
                    "restore the key in DATA/pki/"
                        + SecretsKeyFile.NAME
                        + " or in --encryption-provider-config")
                .about(name));
      }
    }
    return findings;
  }

  /// Events have two groups, and the core one comes first.
  private List<ResourceDefinition> storedResources() {
    Set<String> paths = new HashSet<>();
    return catalog.get().all().stream()
        .filter(resource -> resource.isStored() && paths.add(resource.storagePath()))
        .toList();
  }

  private List<Usage> count(ObjectStore objects) {
    Map<String, Map<String, Long>> bytes = new TreeMap<>();
    for (ResourceDefinition resource : storedResources()) {
      for (ObjectVersion object : objects.cachedReadable(resource, ObjectStore.ALL_NAMESPACES)) {
        bytes
            .computeIfAbsent(resource.address().qualifiedResource(), _ -> new TreeMap<>())
            .merge(object.key().namespace(), (long) object.stored().length(), Long::sum);
      }
    }
    long total = Math.max(1, bytes.values().stream().mapToLong(StoredObjectChecks::sum).sum());
    return bytes.entrySet().stream()
        .map(
            entry ->
                new Usage(
                    entry.getKey(),
                    sum(entry.getValue()) * 100 / total,
                    Collections.max(entry.getValue().entrySet(), Map.Entry.comparingByValue())
                        .getKey()))
        .filter(usage -> usage.percent() > 0)
        .sorted(Comparator.comparingLong(Usage::percent).reversed())
        .limit(LISTED_RESOURCES)
        .toList();
  }

  private static long sum(Map<String, Long> byNamespace) {
    return byNamespace.values().stream().mapToLong(Long::longValue).sum();
  }
}
