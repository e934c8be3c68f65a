package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.GateSupport;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What changes between the features of two Kubernetes versions. Pure.
public record VersionDifferences(
    List<String> addedResources,
    List<String> removedResources,
    List<String> enabledGates,
    List<String> disabledGates,
    List<Addon> addons) {
  /// An add-on whose image tag changes.
  public record Addon(String name, String from, String to) {}

  /// @param addons the names of the installed add-ons
  static VersionDifferences of(
      KubernetesFeatures from, KubernetesFeatures to, List<String> addons) {
    return new VersionDifferences(
        resourcesOnlyIn(to, from),
        resourcesOnlyIn(from, to),
        gatesOnlyIn(to, from),
        gatesOnlyIn(from, to),
        changedAddons(KubernetesRelease.of(from), KubernetesRelease.of(to), addons));
  }

  /// Returns the name of a resource in `--runtime-config`, such as `apps/v1/deployments`.
  static String nameOf(GroupVersionResource resource) {
    return resource.apiVersion() + "/" + resource.resource();
  }

  private static List<String> resourcesOnlyIn(KubernetesFeatures one, KubernetesFeatures other) {
    return one.resources().stream()
        .filter(resource -> !other.serves(resource))
        .map(VersionDifferences::nameOf)
        .sorted()
        .toList();
  }

  /// Omits the gates that change nothing in a control plane, and those that the newer version has
  /// removed, whose behavior it keeps.
  private static List<String> gatesOnlyIn(KubernetesFeatures one, KubernetesFeatures other) {
    KubernetesRelease release = KubernetesRelease.of(one);
    KubernetesRelease otherRelease = KubernetesRelease.of(other);
    boolean isNewer = release.minorsAfter(otherRelease) > 0;
    return one.enabledGates().stream()
        .filter(gate -> !other.isEnabled(gate))
        .filter(gate -> isNewer || otherRelease.gates().containsKey(gate))
        .filter(gate -> release.support(gate) != GateSupport.IRRELEVANT)
        .sorted()
        .toList();
  }

  private static List<Addon> changedAddons(
      KubernetesRelease from, KubernetesRelease to, List<String> names) {
    List<Addon> changes = new ArrayList<>();
    for (String name : names) {
      Optional<String> before = from.addonTag(name);
      Optional<String> after = to.addonTag(name);
      if (before.isPresent() && after.isPresent() && !before.equals(after)) {
        changes.add(new Addon(name, before.get(), after.get()));
      }
    }
    return changes;
  }
}
