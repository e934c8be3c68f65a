package io.binnacle.controllers.quota;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.Evaluator;
import io.binnacle.spi.value.ObjectValue;
import java.util.Set;

/// A ResourceQuota.
record Quota(ObjectValue stored) {

  String namespace() {
    return ObjectMeta.namespace(stored);
  }

  /// Returns the names of the limited resources.
  Set<String> limitedNames() {
    return Set.copyOf(hard().names());
  }

  /// Whether the quota limits something that an evaluator measures.
  boolean limits(Evaluator evaluator) {
    return !evaluator.matchingResources(limitedNames()).isEmpty();
  }

  private ObjectValue hard() {
    return stored.object("spec", "hard").orElse(ObjectValue.empty());
  }

  /// Whether the limits have been copied to the status, which is what admission checks.
  boolean isInForce() {
    return ResourceList.at(stored, "status", "hard")
        .hasEqualQuantities(ResourceList.at(stored, "spec", "hard"));
  }

  /// Returns what an object uses of this quota.
  ResourceList usedBy(ObjectValue object, Evaluator evaluator) {
    return evaluator.matchesScopes(stored, object)
        ? evaluator.usage(object).only(limitedNames())
        : ResourceList.none();
  }

  /// Returns the ResourceQuota with its new usage; the same object if nothing has changed.
  ///
  /// @param measured the usage of the resources that could be measured; that of others stays as it
  ///   is
  ObjectValue withUsage(ResourceList measured) {
    ResourceList before = ResourceList.at(stored, "status", "used");
    ResourceList used = before.only(limitedNames());
    for (String name : measured.names()) {
      used = used.with(name, measured.quantity(name));
    }
    if (isInForce() && stored.has("status") && used.hasEqualQuantities(before)) {
      return stored;
    }
    return stored.with(
        "status", ObjectValue.builder().put("hard", hard()).put("used", used.toValue()).build());
  }
}
