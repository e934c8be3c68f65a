package io.binnacle.apimachinery.features;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.stream.Collectors;

/// Facts about the built-in resources that a control plane does not serve by default. Pure.
public final class OptionalApis {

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

  /// Returns whether a control plane only keeps the objects of a built-in resource: it serves the
  /// resource neither by default nor in any version that flags enable. Such objects have no effect.
  public static boolean isDormant(KubernetesFeatures features, GroupVersionResource resource) {
    return !features.servesAnyVersionOf(resource)
        && !KubernetesRelease.of(features).defaults().serves(resource)
        && KubernetesRelease.ALL.stream().anyMatch(any -> any.resources().contains(resource));
  }

  /// Returns the flags that enable a resource which the Kubernetes version has.
  public static String flagsToEnable(KubernetesFeatures features, GroupVersionResource resource) {
    return "--runtime-config="
        + resource.apiVersion()
        + "=true"
        + KubernetesRelease.of(features)
            .disabledGateOf(resource, features.enabledGates())
            .map(gate -> " --feature-gates=" + gate + "=true")
            .orElse("");
  }
}
