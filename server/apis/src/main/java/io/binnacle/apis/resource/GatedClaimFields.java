package io.binnacle.apis.resource;

import static io.binnacle.apimachinery.features.FeatureGate.DRA_CONSUMABLE_CAPACITY;
import static io.binnacle.apimachinery.features.FeatureGate.DRA_DEVICE_BINDING_CONDITIONS;
import static io.binnacle.apimachinery.features.FeatureGate.DRA_DEVICE_TAINTS;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The fields of ResourceClaims and ResourceClaimTemplates that depend on feature gates.
final class GatedClaimFields {
  private static final String RESULTS = "status.allocation.devices.results.*.";

  private GatedClaimFields() {}

  static List<GatedFields> ofTemplate(KubernetesVersion version) {
    return of("spec.spec", version);
  }

  static List<GatedFields> ofClaim(KubernetesVersion version) {
    return of("spec", version);
  }

  /// Includes the fields of the status, which a template does not have.
  ///
  /// @param spec the path of the claim's specification
  private static List<GatedFields> of(String spec, KubernetesVersion version) {
    List<String> capacity = new ArrayList<>(inRequests(spec, "capacity"));
    capacity.addAll(
        List.of(RESULTS + "shareID", RESULTS + "consumedCapacity", "status.devices.*.shareID"));
    List<String> binding =
        new ArrayList<>(
            List.of(RESULTS + "bindingConditions", RESULTS + "bindingFailureConditions"));
    List<String> taints = new ArrayList<>();
    if (VersionChange.DRA_REVISED_GATED_FIELDS.isIn(version)) {
      capacity.add(spec + ".devices.constraints.*.distinctAttribute");
      taints.addAll(inRequests(spec, "tolerations"));
    }
    if (!VersionChange.DRA_REVISED_GATED_FIELDS.isIn(version)
        || VersionChange.DRA_TIMESTAMP_GATED.isIn(version)) {
      binding.add("status.allocation.allocationTimestamp");
    }
    return List.of(
        gated(DRA_CONSUMABLE_CAPACITY.gateName(), capacity),
        gated(DRA_DEVICE_BINDING_CONDITIONS.gateName(), binding),
        gated(DRA_DEVICE_TAINTS.gateName(), taints),
        gated("DRADerivedAttributes", inRequests(spec, "derivedAttributes")),
        GatedFields.of("DRASharedConsumableCapacity", RESULTS + "consumedCounters"),
        GatedFields.of(FeatureGate.DRA_OPTIONAL_NODE_OPERATIONS, RESULTS + "skipNodeOperations"));
  }

  private static List<String> inRequests(String spec, String field) {
    return Stream.of("exactly", "firstAvailable.*")
        .map(form -> spec + ".devices.requests.*." + form + "." + field)
        .toList();
  }

  private static GatedFields gated(String gate, List<String> paths) {
    return GatedFields.of(gate, paths.toArray(String[]::new));
  }
}
