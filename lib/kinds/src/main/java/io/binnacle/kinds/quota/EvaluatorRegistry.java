package io.binnacle.kinds.quota;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The evaluators of all resources that quotas can limit. Thread-safe.
public final class EvaluatorRegistry {
  /// The resources that quotas never count: those that are not stored, and events.
  private static final Set<String> IGNORED =
      Set.of(
          "bindings",
          "componentstatuses",
          "tokenreviews.authentication.k8s.io",
          "selfsubjectreviews.authentication.k8s.io",
          "subjectaccessreviews.authorization.k8s.io",
          "selfsubjectaccessreviews.authorization.k8s.io",
          "localsubjectaccessreviews.authorization.k8s.io",
          "selfsubjectrulesreviews.authorization.k8s.io",
          "events",
          "events.events.k8s.io");

  private final Map<String, Evaluator> specificEvaluators;
  private final Map<String, Evaluator> countEvaluators = new ConcurrentHashMap<>();

  public EvaluatorRegistry(KubernetesFeatures features, Clock clock, QuotaUsageLookup objects) {
    PodEvaluator pods = new PodEvaluator(clock, features.version());
    Optional<ExtendedResourceUsage> extendedResources =
        FeatureGate.DRA_EXTENDED_RESOURCE.isEnabledIn(features)
            ? Optional.of(new ExtendedResourceUsage(objects, pods))
            : Optional.empty();
    specificEvaluators =
        Map.of(
            "pods", pods,
            "services", new ServiceEvaluator(),
            "persistentvolumeclaims", new PersistentVolumeClaimEvaluator(),
            "resourceclaims.resource.k8s.io", new ResourceClaimEvaluator(extendedResources));
  }

  /// Returns the evaluator of a resource; empty if quotas ignore the resource.
  public Optional<Evaluator> find(GroupVersionResource resource) {
    String name = resource.qualifiedResource();
    if (IGNORED.contains(name)) {
      return Optional.empty();
    }
    Evaluator specific = specificEvaluators.get(name);
    return Optional.of(
        specific != null
            ? specific
            : countEvaluators.computeIfAbsent(name, n -> ObjectCountEvaluator.of(resource)));
  }

  /// Whether an update of an object can change how much of a quota it uses. It cannot if quotas
  /// only count the objects of the resource.
  public boolean canUpdateChangeUsage(GroupVersionResource resource) {
    return specificEvaluators.containsKey(resource.qualifiedResource());
  }
}
