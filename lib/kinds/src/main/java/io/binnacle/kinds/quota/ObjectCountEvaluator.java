package io.binnacle.kinds.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Evaluates a resource for which quotas limit only the number of objects.
///
/// @param names the names under which quotas limit this count, e.g. `count/secrets` and `secrets`
record ObjectCountEvaluator(Set<String> names) implements Evaluator {

  /// Resources whose count also has an older name without `count/`.
  private static final Set<String> WITH_OLDER_NAME =
      Set.of("configmaps", "resourcequotas", "replicationcontrollers", "secrets");

  static ObjectCountEvaluator of(GroupVersionResource resource) {
    String name = resource.qualifiedResource();
    return new ObjectCountEvaluator(
        WITH_OLDER_NAME.contains(name) ? Set.of(countName(name), name) : Set.of(countName(name)));
  }

  /// Returns the name under which quotas limit the number of a resource's objects.
  static String countName(String qualifiedResource) {
    return "count/" + qualifiedResource;
  }

  @Override
  public boolean affectsUsage(AdmissionRequest request) {
    return request.subresource().isEmpty() && request.operation() == Operation.CREATE;
  }

  @Override
  public SortedSet<String> matchingResources(Set<String> quotaResources) {
    SortedSet<String> matching = new TreeSet<>(names);
    matching.retainAll(quotaResources);
    return matching;
  }

  @Override
  public ResourceList usage(ObjectValue object) {
    ResourceList usage = ResourceList.none();
    for (String name : names) {
      usage = usage.with(name, Quantity.of(1));
    }
    return usage;
  }
}
