package io.binnacle.kinds.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/// Computes how much of a quota the objects of one resource use, as upstream's `quota.Evaluator`
/// does: for admission, and for the controller of ResourceQuotas. Thread-safe.
public interface Evaluator {

  /// Whether a request can change the usage.
  default boolean affectsUsage(AdmissionRequest request) {
    return request.subresource().isEmpty()
        && (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE);
  }

  /// Returns the quota resources among `names`, e.g. `requests.cpu`, whose usage this evaluator
  /// computes.
  SortedSet<String> matchingResources(Set<String> names);

  /// The usage of an object.
  ResourceList usage(ObjectValue object);

  /// Whether an object matches a scope.
  default boolean matchesScope(QuotaScope scope, ObjectValue object) {
    return false;
  }

  /// Returns an error if the object does not specify a resource that it must specify because a
  /// quota limits it, e.g. when a container has no CPU request.
  default Optional<String> constraintError(
      Collection<String> limitedResources, ObjectValue object) {
    return Optional.empty();
  }

  /// Whether an object matches all scopes of a ResourceQuota.
  default boolean matchesScopes(ObjectValue quota, ObjectValue object) {
    return QuotaScope.ofQuota(quota).stream().allMatch(scope -> matchesScope(scope, object));
  }
}
