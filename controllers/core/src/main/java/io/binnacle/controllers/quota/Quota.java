package io.binnacle.controllers.quota;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.ResourceQuota;
import io.binnacle.views.core.v1.ResourceQuotaStatus;
import java.util.Set;

/// A ResourceQuota.
public record Quota(ResourceQuota stored) {

  String namespace() {
    return stored.namespace();
  }

  /// Returns the names of the limited resources.
  Set<String> limitedNames() {
    return HashTables.setOf(stored.spec().hard().keySet());
  }

  /// Whether the quota limits something that an evaluator measures.
  boolean limits(Evaluator evaluator) {
    return !evaluator.matchingResources(limitedNames()).isEmpty();
  }

  /// Whether the limits have been copied to the status, which is what admission checks.
  boolean isInForce() {
    return ResourceList.of(stored.status().hard())
        .hasEqualQuantities(ResourceList.of(stored.spec().hard()));
  }

  /// Returns what an object uses of this quota.
  public ResourceList usedBy(ObjectValue object, Evaluator evaluator) {
    return evaluator.matchesScopes(stored.json(), object)
        ? evaluator.usage(object).only(limitedNames())
        : ResourceList.none();
  }

  /// Returns the ResourceQuota with its new usage; the same object if nothing has changed.
  ///
  /// @param measured the usage of the resources that could be measured; that of others stays as it
  ///   is
  ResourceQuota withUsage(ResourceList measured) {
    ResourceList before = ResourceList.of(stored.status().used());
    ResourceList used = before.only(limitedNames()).withOverrides(measured);
    if (isInForce() && stored.status().isPresent() && used.hasEqualQuantities(before)) {
      return stored;
    }
    return stored.withStatus(
        new ResourceQuotaStatus().withHard(stored.spec().hard()).withUsed(used.byName()));
  }
}
