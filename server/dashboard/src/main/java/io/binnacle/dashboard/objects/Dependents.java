package io.binnacle.dashboard.objects;

import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The objects that a user may list, by their owners.
public final class Dependents {
  private final Map<String, List<ObjectSummary>> byOwner = new HashMap<>();

  /// @param namespace that of the owners; empty for cluster-scoped owners
  public Dependents(UserObjects objects, String namespace) {
    for (ResourceDefinition resource : objects.resources()) {
      if (resource.namespaced() || namespace.isEmpty()) {
        for (ObjectSummary object : objects.list(resource, namespace)) {
          for (ObjectSummary.Owner owner : object.owners()) {
            byOwner.computeIfAbsent(owner.uid(), _ -> new ArrayList<>()).add(object);
          }
        }
      }
    }
  }

  /// Returns the Pods that are bound to a Node, which count as its dependents.
  public static List<ObjectSummary> podsOn(UserObjects objects, String node) {
    return objects.list(objects.resource("pods"), ObjectStore.ALL_NAMESPACES).stream()
        .filter(pod -> pod.node().equals(Optional.of(node)))
        .toList();
  }

  /// Returns the objects that have an owner reference to this UID.
  public List<ObjectSummary> of(String uid) {
    return byOwner.getOrDefault(uid, List.of());
  }
}
