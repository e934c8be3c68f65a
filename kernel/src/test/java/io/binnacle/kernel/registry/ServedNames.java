package io.binnacle.kernel.registry;

import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Remembers which custom resources a test has ever served. Thread-safe.
public final class ServedNames {
  private final Set<GroupResource> names = new HashSet<>();

  /// Returns the change that serves exactly these resources, and removes all earlier ones.
  public synchronized <T> Map<GroupResource, List<T>> changeTo(
      Collection<? extends T> resources, Function<T, ResourceDefinition> definitionOf) {
    Map<GroupResource, List<T>> change = new HashMap<>();
    names.forEach(name -> change.put(name, new ArrayList<>()));
    for (T resource : resources) {
      GroupResource name = GroupResource.of(definitionOf.apply(resource).address());
      change.computeIfAbsent(name, _ -> new ArrayList<>()).add(resource);
    }
    names.addAll(change.keySet());
    return change;
  }
}
