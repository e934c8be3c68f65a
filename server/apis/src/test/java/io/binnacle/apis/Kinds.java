package io.binnacle.apis;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.kind.TestClusterLookups;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.spi.model.KubernetesFeatures;

/// Finds the definitions of built-in kinds for tests, by default those of [#RECORDED].
public final class Kinds {
  /// The version whose responses the tables and the golden files have, unless they name another.
  public static final KubernetesRelease RECORDED = KubernetesRelease.of("1.36");

  private Kinds() {}

  /// @param resource e.g. `pods` or `deployments.apps`, in the preferred version
  public static KindDefinition of(String resource) {
    return of(RECORDED.defaults(), resource);
  }

  public static KindDefinition of(KubernetesFeatures features, String resource) {
    return BuiltInApis.of(features).kinds().stream()
        .filter(kind -> kind.resource().address().qualifiedResource().equals(resource))
        .findFirst()
        .orElseThrow();
  }

  public static KindDefinition of(ResourceDefinition resource) {
    return of(RECORDED.defaults(), resource);
  }

  public static KindDefinition of(KubernetesFeatures features, ResourceDefinition resource) {
    return BuiltInApis.of(features).kinds().stream()
        .filter(kind -> kind.resource().address().equals(resource.address()))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the strategy of a resource in a cluster without objects.
  public static Strategy strategy(String resource) {
    return strategy(RECORDED.defaults(), resource);
  }

  public static Strategy strategy(KubernetesFeatures features, String resource) {
    return of(features, resource).strategy().apply(TestClusterLookups.empty());
  }
}
