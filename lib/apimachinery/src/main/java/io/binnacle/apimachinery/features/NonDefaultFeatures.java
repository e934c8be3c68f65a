package io.binnacle.apimachinery.features;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes how the features of a control plane differ from the defaults of its version. Pure.
public final class NonDefaultFeatures {

  private NonDefaultFeatures() {}

  /// Returns the gates that do not have their default value, as `NAME=VALUE`, sorted.
  public static List<String> gates(KubernetesFeatures features) {
    return KubernetesRelease.of(features).gates().values().stream()
        .filter(gate -> features.isEnabled(gate.name()) != gate.isEnabledByDefault())
        .map(gate -> gate.name() + "=" + features.isEnabled(gate.name()))
        .toList();
  }

  /// Returns the APIs that are served here but not by default, sorted: a whole version such as
  /// `resource.k8s.io/v1beta2`, or a resource of it.
  public static List<String> enabledApis(KubernetesFeatures features) {
    KubernetesRelease release = KubernetesRelease.of(features);
    Predicate<GroupVersionResource> isAdded =
        resource -> features.serves(resource) && !release.defaults().serves(resource);
    Set<String> partialVersions =
        release.resources().stream()
            .filter(isAdded.negate())
            .map(GroupVersionResource::apiVersion)
            .collect(Collectors.toSet());
    return names(release.resources().stream().filter(isAdded), partialVersions);
  }

  /// Returns the APIs that are served by default but not here, sorted: a whole version such as
  /// `batch/v1`, or a resource such as `apps/v1/daemonsets`.
  public static List<String> disabledApis(KubernetesFeatures features) {
    Set<String> servedVersions =
        features.resources().stream()
            .map(GroupVersionResource::apiVersion)
            .collect(Collectors.toSet());
    return names(
        KubernetesRelease.of(features).defaults().resources().stream()
            .filter(resource -> !features.serves(resource)),
        servedVersions);
  }

  /// @param partialVersions the API versions that also have other resources than these
  private static List<String> names(
      Stream<GroupVersionResource> resources, Set<String> partialVersions) {
    return resources
        .map(
            resource ->
                partialVersions.contains(resource.apiVersion())
                    ? resource.apiVersion() + "/" + resource.resource()
                    : resource.apiVersion())
        .distinct()
        .sorted()
        .toList();
  }
}
