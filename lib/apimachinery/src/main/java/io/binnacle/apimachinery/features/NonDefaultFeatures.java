package io.binnacle.apimachinery.features;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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

  /// Returns the APIs that are served by default but not here, sorted: a whole version such as
  /// `batch/v1`, or a resource such as `apps/v1/daemonsets`.
  public static List<String> disabledApis(KubernetesFeatures features) {
    Set<String> servedVersions =
        features.resources().stream()
            .map(GroupVersionResource::apiVersion)
            .collect(Collectors.toSet());
    return KubernetesRelease.of(features).defaults().resources().stream()
        .filter(resource -> !features.serves(resource))
        .map(
            resource ->
                servedVersions.contains(resource.apiVersion())
                    ? resource.apiVersion() + "/" + resource.resource()
                    : resource.apiVersion())
        .distinct()
        .sorted()
        .toList();
  }
}
