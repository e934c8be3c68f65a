package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.GateSupport;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Describes what changes between the features of two Kubernetes versions. Pure.
final class VersionDifferences {
  private VersionDifferences() {}

  /// @param addons the names of the installed add-ons
  static ObjectValue of(KubernetesFeatures from, KubernetesFeatures to, List<String> addons) {
    return ObjectValue.builder()
        .put("addedResources", resourcesOnlyIn(to, from))
        .put("removedResources", resourcesOnlyIn(from, to))
        .put("enabledGates", gatesOnlyIn(to, from))
        .put("disabledGates", gatesOnlyIn(from, to))
        .put("addons", addons(KubernetesRelease.of(from), KubernetesRelease.of(to), addons))
        .build();
  }

  /// Returns the name of a resource in `--runtime-config`, such as `apps/v1/deployments`.
  static String nameOf(GroupVersionResource resource) {
    return resource.apiVersion() + "/" + resource.resource();
  }

  private static ListValue resourcesOnlyIn(KubernetesFeatures one, KubernetesFeatures other) {
    return TextLists.sorted(
        one.resources().stream()
            .filter(resource -> !other.serves(resource))
            .map(VersionDifferences::nameOf)
            .toList());
  }

  /// Omits the gates that change nothing in a control plane, and those that the newer version has
  /// removed, whose behavior it keeps.
  private static ListValue gatesOnlyIn(KubernetesFeatures one, KubernetesFeatures other) {
    KubernetesRelease release = KubernetesRelease.of(one);
    KubernetesRelease otherRelease = KubernetesRelease.of(other);
    boolean isNewer = release.minorsAfter(otherRelease) > 0;
    return TextLists.sorted(
        one.enabledGates().stream()
            .filter(gate -> !other.isEnabled(gate))
            .filter(gate -> isNewer || otherRelease.gates().containsKey(gate))
            .filter(gate -> release.support(gate) != GateSupport.IRRELEVANT)
            .toList());
  }

  private static ListValue addons(
      KubernetesRelease from, KubernetesRelease to, List<String> names) {
    List<Value> changes = new ArrayList<>();
    for (String name : names) {
      Optional<String> before = from.addonTag(name);
      Optional<String> after = to.addonTag(name);
      if (before.isPresent() && after.isPresent() && !before.equals(after)) {
        changes.add(
            ObjectValue.builder()
                .put("name", name)
                .put("from", before.get())
                .put("to", after.get())
                .build());
      }
    }
    return new ListValue(changes);
  }
}
