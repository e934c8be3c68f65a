package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoNodeSelector;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;

/// Converts resource claims and allocations to the Go structs that kube-apiserver prints in error
/// messages. [GoStruct] explains the notation of the field lists. Pure.
final class GoResourceClaim {
  private static final String EXACT_REQUEST =
      "deviceClassName,selectors?,allocationMode,count#,adminAccess?,tolerations?,capacity?";
  private static final String SUBREQUEST =
      "name,deviceClassName,selectors?,allocationMode,count#,tolerations?,capacity?";
  private static final String TOLERATION = "key,operator,value,effect,tolerationSeconds?";

  private GoResourceClaim() {}

  /// Converts the specification of a claim.
  static ObjectValue claimSpec(ValidatedField field) {
    ObjectValue spec = field.shownObject();
    String newFields = field.has(VersionChange.DRA_DERIVED_ATTRIBUTES) ? ",derivedAttributes?" : "";
    ObjectValue devices =
        GoStruct.of(
            spec.object("devices").orElse(ObjectValue.empty()), "requests?,constraints?,config?");
    devices = GoStruct.convertItems(devices, "Requests", r -> request(r, newFields));
    devices =
        GoStruct.convertItems(
            devices,
            "Constraints",
            c -> GoStruct.of(c, "requests?,matchAttribute?,distinctAttribute?"));
    devices =
        GoStruct.convertItems(devices, "Config", c -> opaque(GoStruct.of(c, "requests?,opaque?")));
    return ObjectValue.of("Devices", devices);
  }

  private static ObjectValue request(ObjectValue request, String newFields) {
    ObjectValue struct = GoStruct.of(request, "name,exactly?,firstAvailable?");
    struct =
        GoStruct.convertMember(struct, "Exactly", r -> deviceRequest(r, EXACT_REQUEST + newFields));
    return GoStruct.convertItems(
        struct, "FirstAvailable", r -> deviceRequest(r, SUBREQUEST + newFields));
  }

  private static ObjectValue deviceRequest(ObjectValue deviceRequest, String fields) {
    ObjectValue struct = GoStruct.of(deviceRequest, fields);
    struct =
        GoStruct.convertItems(
            struct,
            "Selectors",
            s ->
                GoStruct.convertMember(
                    GoStruct.of(s, "cel=CEL?"), "CEL", c -> GoStruct.of(c, "expression")));
    struct = GoStruct.convertItems(struct, "Tolerations", t -> GoStruct.of(t, TOLERATION));
    return GoStruct.convertMember(struct, "Capacity", c -> GoStruct.of(c, "requests?"));
  }

  private static ObjectValue opaque(ObjectValue configuration) {
    return GoStruct.convertMember(
        configuration, "Opaque", o -> GoStruct.of(o, "driver,parameters?"));
  }

  static ObjectValue allocation(ObjectValue allocation) {
    ObjectValue struct = GoStruct.of(allocation, "devices?,nodeSelector?,allocationTimestamp?");
    ObjectValue devices =
        GoStruct.of(allocation.object("devices").orElse(ObjectValue.empty()), "results?,config?");
    devices =
        GoStruct.convertItems(
            devices,
            "Results",
            r ->
                GoStruct.convertItems(
                    GoStruct.of(
                        r,
                        "request,driver,pool,device,adminAccess?,tolerations?,bindingConditions?,"
                            + "bindingFailureConditions?,shareID?,consumedCapacity?"),
                    "Tolerations",
                    t -> GoStruct.of(t, TOLERATION)));
    devices =
        GoStruct.convertItems(
            devices, "Config", c -> opaque(GoStruct.of(c, "source,requests?,opaque?")));
    return GoStruct.convertMember(
        struct.with("Devices", devices), "NodeSelector", GoNodeSelector::of);
  }
}
