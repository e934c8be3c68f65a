package io.binnacle.spi.model;

import java.util.Objects;
import java.util.Set;

/// The Kubernetes that one control plane serves: its version, its feature gates and its built-in
/// resources. They do not change while a server runs, but the control planes in one process can
/// differ, so never keep this value in a static field.
///
/// Ask for a gate or a resource where there is one, and for the version only where Kubernetes
/// changed without a gate:
///
/// ```java
/// KubernetesFeatures kubernetes = context.kubernetesFeatures();
/// long leastReplicas = kubernetes.isEnabled("HPAScaleToZero") ? 0 : 1;
/// ```
///
/// Immutable and thread-safe. Instances with the same content are equal.
public final class KubernetesFeatures {
  private final KubernetesVersion version;
  private final Set<String> enabledGates;
  private final Set<GroupVersionResource> resources;

  private KubernetesFeatures(
      KubernetesVersion version, Set<String> enabledGates, Set<GroupVersionResource> resources) {
    this.version = version;
    this.enabledGates = Set.copyOf(enabledGates);
    this.resources = Set.copyOf(resources);
  }

  /// Creates a value, for example in a plugin's tests. The names are not checked.
  public static KubernetesFeatures of(
      KubernetesVersion version, Set<String> enabledGates, Set<GroupVersionResource> resources) {
    return new KubernetesFeatures(version, enabledGates, resources);
  }

  /// Returns the release whose API the control plane serves.
  public KubernetesVersion version() {
    return version;
  }

  /// Returns whether a feature gate is enabled. A gate that the version does not have is not.
  /// Kubernetes removes a gate some releases after its feature has become permanent, so for an old
  /// gate also check the [#version].
  ///
  /// @param gate the name in `--feature-gates`, such as `HPAScaleToZero`
  public boolean isEnabled(String gate) {
    return enabledGates.contains(gate);
  }

  /// Returns the names of the enabled feature gates, in no order.
  public Set<String> enabledGates() {
    return enabledGates;
  }

  /// Returns whether a built-in resource is served: the version has it, no feature gate disables
  /// it, and it is enabled by default or by `--runtime-config`. False for custom resources and
  /// aggregated APIs.
  public boolean serves(GroupVersionResource resource) {
    return resources.contains(resource);
  }

  /// Returns whether a built-in resource is served in any API version. If so, the server and its
  /// plugins can use the resource in its stable version, even where clients have only a beta one.
  public boolean servesAnyVersionOf(GroupVersionResource resource) {
    return serves(resource)
        || resources.stream()
            .anyMatch(
                other ->
                    other.resource().equals(resource.resource())
                        && other.group().equals(resource.group()));
  }

  /// Returns the built-in resources that are served, in no order.
  public Set<GroupVersionResource> resources() {
    return resources;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KubernetesFeatures that
        && version.equals(that.version)
        && enabledGates.equals(that.enabledGates)
        && resources.equals(that.resources);
  }

  @Override
  public int hashCode() {
    return Objects.hash(version, enabledGates, resources);
  }

  @Override
  public String toString() {
    return "Kubernetes " + version.majorMinor();
  }
}
