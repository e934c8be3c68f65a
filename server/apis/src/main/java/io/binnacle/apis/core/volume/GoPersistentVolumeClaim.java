package io.binnacle.apis.core.volume;

import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;

/// Converts a PersistentVolumeClaim to the Go struct that kube-apiserver prints in error messages.
/// Pure.
public final class GoPersistentVolumeClaim {
  private GoPersistentVolumeClaim() {}

  /// Converts a claim without its `apiVersion` and `kind`. Go inlines its metadata.
  public static ObjectValue of(ObjectValue claim) {
    return member(claim, "metadata")
        .with("Spec", GoPersistentVolumeClaimSpec.of(member(claim, "spec")))
        .with("Status", status(member(claim, "status")));
  }

  private static ObjectValue member(ObjectValue claim, String name) {
    return claim.object(name).orElse(ObjectValue.empty());
  }

  private static ObjectValue status(ObjectValue status) {
    ObjectValue struct =
        GoStruct.of(
            status,
            "phase,accessModes?,capacity?,conditions?,allocatedResources?,"
                + "allocatedResourceStatuses?,currentVolumeAttributesClassName?,"
                + "modifyVolumeStatus?,healthStatus?");
    struct =
        GoStruct.convertItems(
            struct,
            "Conditions",
            c -> GoStruct.of(c, "type,status,lastProbeTime?,lastTransitionTime?,reason,message"));
    struct =
        GoStruct.convertMember(
            struct,
            "ModifyVolumeStatus",
            m -> GoStruct.of(m, "targetVolumeAttributesClassName,status"));
    return GoStruct.convertMember(struct, "HealthStatus", GoPersistentVolumeClaim::health);
  }

  private static ObjectValue health(ObjectValue health) {
    return GoStruct.convertItems(
        GoStruct.of(health, "healthConditions?,lastTransitionTime?"),
        "HealthConditions",
        condition -> GoStruct.of(condition, "status,reason,message"));
  }
}
