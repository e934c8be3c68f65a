package io.binnacle.admission.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.value.ObjectValue;

/// A ResourceQuota and its usage. The limits are those in its status, which the quota controller
/// copies from the specification after it has computed the usage.
///
/// @param stored the stored object
/// @param used the usage, including that of requests that are being evaluated
record Quota(ObjectValue stored, ResourceList used) {

  static Quota of(ObjectValue stored) {
    return new Quota(stored, ResourceList.at(stored, "status", "used"));
  }

  String name() {
    return stored.text("metadata", "name").orElse("");
  }

  ResourceList hard() {
    return ResourceList.at(stored, "status", "hard");
  }

  Quota withUsage(ResourceList newUsage) {
    return new Quota(stored, newUsage);
  }

  /// Whether the usage differs from that in the stored object.
  boolean hasChangedUsage() {
    return !used.hasEqualQuantities(ResourceList.at(stored, "status", "used"));
  }

  /// The object with the new usage.
  ObjectValue toValue() {
    return stored.withAt(used.toValue(), "status", "used");
  }

  /// Whether the quota applies to an object.
  boolean appliesTo(ObjectValue object, Evaluator evaluator) {
    return !evaluator.matchingResources(hard().names()).isEmpty()
        && evaluator.matchesScopes(stored, object);
  }
}
