package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The objects that remain in a terminating namespace after an attempt to delete them.
///
/// @param byResource the number of objects of each resource
/// @param byFinalizer the number of objects with each finalizer
/// @param failures why objects could not be deleted, one reason for each resource
/// @param staleVersions the API versions of other servers whose resources are not known
/// @param isPartlyRemote whether other servers have some of the objects
/// @param estimateSeconds the estimated time until the objects are gone
record NamespaceContent(
    Map<GroupVersionResource, Integer> byResource,
    Map<String, Integer> byFinalizer,
    List<String> failures,
    List<String> staleVersions,
    boolean isPartlyRemote,
    long estimateSeconds) {
  static final NamespaceContent NONE =
      new NamespaceContent(
          Map.of(), Map.of(), List.of(), List.of(), /* isPartlyRemote= */ false, 0);

  /// The estimate for objects with finalizers.
  private static final long FINALIZER_SECONDS = 15;

  private static final Set<String> ENDED_PHASES = Set.of("Succeeded", "Failed");

  NamespaceContent {
    byResource = HashTables.copyOf(byResource);
    byFinalizer = HashTables.copyOf(byFinalizer);
    failures = failures.stream().sorted().toList();
    staleVersions = staleVersions.stream().sorted().toList();
  }

  boolean isEmpty() {
    return byResource.isEmpty() && !hasFailures();
  }

  /// Returns whether some objects could not be deleted, or not even be found.
  boolean hasFailures() {
    return !failures.isEmpty() || !staleVersions.isEmpty();
  }

  /// Counts the objects that remain after one attempt. Confined to one thread.
  static final class Counter {
    private final String namespace;
    private final Duration sinceDeletion;
    private final Map<GroupVersionResource, Integer> byResource = new HashMap<>();
    private final Map<String, Integer> byFinalizer = new HashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> staleVersions = new ArrayList<>();
    private boolean isPartlyRemote;
    private long estimateSeconds;

    Counter(ObjectValue namespace, Instant now) {
      this.namespace = namespace.text("metadata", "name").orElse("");
      this.sinceDeletion =
          namespace
              .text("metadata", "deletionTimestamp")
              .map(deleted -> Duration.between(Instant.parse(deleted), now))
              .orElse(Duration.ZERO);
    }

    /// Adds the remaining objects of a resource.
    ///
    /// @param failure why they could not be deleted; empty when they could
    void add(GroupVersionResource resource, List<ObjectValue> objects, String failure) {
      if (objects.isEmpty()) {
        return;
      }
      byResource.put(resource, objects.size());
      boolean hasFinalizers = false;
      for (ObjectValue object : objects) {
        for (String finalizer : object.texts("metadata", "finalizers")) {
          byFinalizer.merge(finalizer, 1, Integer::sum);
          hasFinalizers = true;
        }
      }
      long seconds = graceSeconds(resource, objects);
      if (!failure.isEmpty()) {
        failures.add(failure);
      } else if (seconds > 0) {
        estimateSeconds = Math.max(estimateSeconds, seconds);
      } else if (hasFinalizers) {
        estimateSeconds = Math.max(estimateSeconds, FINALIZER_SECONDS);
      } else {
        failures.add(
            "unexpected items still remain in namespace: %s for gvr: %s/%s, Resource=%s"
                .formatted(namespace, resource.group(), resource.version(), resource.resource()));
      }
    }

    /// Adds a resource whose objects cannot be read, so that it is not known whether some remain.
    void addUnreadable(String failure) {
      failures.add(failure);
    }

    /// Adds the remaining objects of other servers.
    void add(RemoteObjectDeleter.Remaining remaining) {
      remaining.objects().forEach((resource, objects) -> add(resource, objects, ""));
      failures.addAll(remaining.failures());
      staleVersions.addAll(remaining.staleVersions());
      isPartlyRemote = !remaining.objects().isEmpty();
    }

    /// The longest grace period of the pods; 0 when it has passed since the deletion.
    private long graceSeconds(GroupVersionResource resource, List<ObjectValue> objects) {
      if (!resource.equals(NamespacedResourcesDeleter.PODS)) {
        return 0;
      }
      long longest =
          objects.stream()
              .filter(pod -> !ENDED_PHASES.contains(pod.text("status", "phase").orElse("")))
              .mapToLong(pod -> pod.integer("spec", "terminationGracePeriodSeconds").orElse(0L))
              .max()
              .orElse(0);
      return sinceDeletion.compareTo(Duration.ofSeconds(longest)) >= 0 ? 0 : longest;
    }

    NamespaceContent content() {
      return new NamespaceContent(
          byResource, byFinalizer, failures, staleVersions, isPartlyRemote, estimateSeconds);
    }
  }
}
