package io.binnacle.apis.resource;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// The kind ResourceClaim of `resource.k8s.io/v1`.
public final class ResourceClaimKind {
  private ResourceClaimKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("resource.k8s.io/v1", "ResourceClaim", "resourceclaims")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)
                .withDeletedObjectReturned())
        .strategyWithLookups(
            (traits, cluster) ->
                new ResourceClaimStrategy(
                    traits, cluster, features, List.of("spec", "devices", "requests")))
        .defaults(
            constant("resource.v1.DeviceToleration", "operator", "Equal"),
            constant("resource.v1.ExactDeviceRequest", "allocationMode", "ExactCount"),
            constant("resource.v1.DeviceSubRequest", "allocationMode", "ExactCount"),
            computed("resource.v1.ExactDeviceRequest", ResourceClaimKind::withDeviceCount),
            computed("resource.v1.DeviceSubRequest", ResourceClaimKind::withDeviceCount))
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .gatedFields(GatedClaimFields.ofClaim(features.version()))
        .when(
            !VersionChange.DRA_STATUS_RESETS_METADATA.isIn(features),
            kind -> kind.resetFields("status", ResetFields.only("spec")))
        .embeddedJson(
            "spec.devices.config.opaque.parameters",
            "status.allocation.devices.config.opaque.parameters",
            "status.devices.data")
        .rules(new ResourceClaimRules())
        .table(ResourceClaimKind.class, ResourceClaimKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    List<String> states = new ArrayList<>();
    if (o.isBeingDeleted()) {
      states.add("deleted");
    }
    if (o.has("status", "allocation")) {
      states.add("allocated");
      if (o.count("status", "reservedFor") > 0) {
        states.add("reserved");
      }
    } else if (!o.isBeingDeleted()) {
      states.add("pending");
    }
    return row(o.name(), String.join(",", states), o.age());
  }

  static ObjectValue withDeviceCount(ObjectValue request) {
    boolean exact = request.text("allocationMode").orElse("").equals("ExactCount");
    return exact && isZero(request, "count") ? request.with("count", Value.of(1)) : request;
  }
}
