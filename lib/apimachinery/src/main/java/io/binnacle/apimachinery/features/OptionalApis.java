package io.binnacle.apimachinery.features;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Facts about the built-in resources that a control plane does not serve by default. Pure.
public final class OptionalApis {

  /// The verbs with which controllers see a dormant resource: those that the garbage collector
  /// needs. No served resource has exactly these. They also mark the resource as dormant, because
  /// `ApiResource` is a released record, which another component would break.
  public static final Set<String> DORMANT_VERBS = Set.of("delete", "get", "list", "patch", "watch");

  /// The gates without which the objects of a resource are served, but have no effect.
  private static final Map<String, List<FeatureGate>> ENFORCED_BY =
      Map.of(
          "mutatingadmissionpolicies", List.of(FeatureGate.MUTATING_ADMISSION_POLICY),
          "mutatingadmissionpolicybindings", List.of(FeatureGate.MUTATING_ADMISSION_POLICY),
          "devicetaintrules",
              List.of(FeatureGate.DRA_DEVICE_TAINTS, FeatureGate.DRA_DEVICE_TAINT_RULES));

  private OptionalApis() {}

  /// Returns the default gates of a release with all resources that flags can enable, for reading
  /// and writing the data of any of its clusters.
  public static KubernetesFeatures allOf(KubernetesRelease release) {
    return KubernetesFeatures.of(
        release.version(),
        release.defaults().enabledGates(),
        release.resources().stream()
            .filter(KubernetesRelease::isImplemented)
            .collect(Collectors.toSet()));
  }

  /// Returns whether a control plane uses a built-in resource, even if clients cannot: it serves
  /// the resource by default, or in any version that flags enable.
  public static boolean isInUse(KubernetesFeatures features, GroupVersionResource resource) {
    return features.servesAnyVersionOf(resource)
        || KubernetesRelease.of(features).defaults().serves(resource);
  }

  /// Returns whether a built-in resource is not in use, so that its objects are only kept. The
  /// caller must rule out that a custom resource has taken the address.
  public static boolean isDormant(KubernetesFeatures features, GroupVersionResource resource) {
    return !isInUse(features, resource)
        && KubernetesRelease.ALL.stream().anyMatch(any -> any.resources().contains(resource));
  }

  /// Returns the flags that enable a resource which the Kubernetes version has, and make its
  /// objects take effect.
  public static String flagsToEnable(KubernetesFeatures features, GroupVersionResource resource) {
    String gates =
        Stream.concat(
                KubernetesRelease.of(features)
                    .disabledGateOf(resource, features.enabledGates())
                    .stream(),
                ENFORCED_BY.getOrDefault(resource.resource(), List.of()).stream()
                    .filter(gate -> !gate.isEnabledIn(features))
                    .map(FeatureGate::gateName))
            .map(gate -> gate + "=true")
            .collect(Collectors.joining(","));
    return "--runtime-config="
        + resource.apiVersion()
        + "=true"
        + (gates.isEmpty() ? "" : " --feature-gates=" + gates);
  }
}
