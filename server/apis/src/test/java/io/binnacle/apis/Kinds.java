package io.binnacle.apis;

import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.kind.TestClusterLookups;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;

/// Finds the definitions of built-in kinds for tests.
public final class Kinds {
  private Kinds() {}

  /// @param resource e.g. `pods` or `deployments.apps`, in the preferred version
  public static KindDefinition of(String resource) {
    return BuiltInApis.newest().kinds().stream()
        .filter(kind -> kind.resource().address().qualifiedResource().equals(resource))
        .findFirst()
        .orElseThrow();
  }

  public static KindDefinition of(ResourceDefinition resource) {
    return BuiltInApis.newest().kinds().stream()
        .filter(kind -> kind.resource().address().equals(resource.address()))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the strategy of a resource in a cluster without objects.
  public static Strategy strategy(String resource) {
    return of(resource).strategy().apply(TestClusterLookups.empty());
  }
}
