package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.resource.v1.DeviceAttribute;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A constraint of a ResourceClaim: its devices must have equal or distinct values of an attribute.
///
/// @param index the position in the claim, which tells apart constraints on different requests
record DeviceConstraint(int index, String attribute, boolean isDistinct) {
  /// An attribute can be a list. The devices then need a common value, or must have none.
  ///
  /// @param chosen the devices that the claim has so far
  boolean allows(Device device, List<ChosenDevice> chosen, KubernetesVersion version) {
    Set<Value> common = valuesOf(device, version);
    for (ChosenDevice choice : chosen) {
      if (choice.request().constraints().contains(this)) {
        Set<Value> other = valuesOf(choice.device(), version);
        if (!isDistinct) {
          common.retainAll(other);
        } else if (!Collections.disjoint(common, other)) {
          return false;
        }
      }
    }
    return !common.isEmpty();
  }

  private Set<Value> valuesOf(Device device, KubernetesVersion version) {
    ObjectValue union =
        device.attribute(attribute).map(DeviceAttribute::json).orElse(ObjectValue.empty());
    Set<Value> values = new HashSet<>();
    for (String type : union.names()) {
      Value member = union.get(type).orElseThrow();
      for (Value value : member instanceof ListValue list ? list.items() : List.of(member)) {
        // The wrapper keeps a version from being equal to a string.
        values.add(
            type.startsWith("version") && value instanceof TextValue text
                ? ListValue.of(comparable(text, version))
                : value);
      }
    }
    return values;
  }

  private static Value comparable(TextValue semver, KubernetesVersion version) {
    return VersionChange.DRA_BUILD_METADATA_IGNORED.isIn(version)
        ? Value.of(semver.text().split("\\+", 2)[0])
        : semver;
  }
}
