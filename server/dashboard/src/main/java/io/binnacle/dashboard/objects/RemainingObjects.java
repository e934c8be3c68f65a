package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The objects in a namespace, for which its deletion waits.
public record RemainingObjects(int total, List<ObjectLink> items) {
  /// So that many Pods do not hide the one object of another kind that blocks them.
  private static final int MAX_PER_RESOURCE = 3;

  private static final int MAX_ITEMS = 20;

  /// Returns the first objects that the user may list, and the number of all those.
  public static RemainingObjects of(UserObjects objects, String namespace, Instant now) {
    if (namespace.isEmpty()) {
      throw ApiErrors.badRequest("specify a namespace");
    }
    List<ObjectLink> items = new ArrayList<>();
    int total = 0;
    for (ResourceDefinition resource : objects.resources()) {
      if (resource.namespaced()) {
        int limit = Math.min(items.size() + MAX_PER_RESOURCE, MAX_ITEMS);
        for (ObjectVersion object : objects.versions(resource, namespace)) {
          total++;
          if (items.size() < limit) {
            items.add(objects.summary(resource, object).linkWithHealth(now));
          }
        }
      }
    }
    return new RemainingObjects(total, items);
  }
}
