package io.binnacle.apis.resource;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.computed;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The kind ResourceSlice of `resource.k8s.io/v1`.
public final class ResourceSliceKind {
  private ResourceSliceKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("resource.k8s.io/v1", "ResourceSlice", "resourceslices")
        .traits(
            KindTraits.plain()
                .withGeneration("spec")
                // Upstream compares the specs before it drops disabled fields. A strategy cannot
                // do that here, since the kernel drops them before it runs.
                .withDisabledFieldsInGeneration()
                .withDeletedObjectReturned())
        .strategy(ResourceSliceStrategy::new)
        .defaults(computed("resource.v1.Device", ResourceSliceKind::withAllocationMultipliers))
        .gatedFields(
            GatedFields.of(FeatureGate.DRA_DEVICE_TAINTS, "spec.devices.*.taints"),
            GatedFields.of(
                FeatureGate.DRA_PARTITIONABLE_DEVICES,
                "spec.sharedCounters",
                "spec.perDeviceNodeSelection",
                "spec.devices.*.consumesCounters",
                "spec.devices.*.nodeName",
                "spec.devices.*.nodeSelector",
                "spec.devices.*.allNodes"),
            GatedFields.of(
                FeatureGate.DRA_DEVICE_BINDING_CONDITIONS,
                "spec.devices.*.bindingConditions",
                "spec.devices.*.bindingFailureConditions",
                "spec.devices.*.bindsToNode"),
            GatedFields.of(
                FeatureGate.DRA_CONSUMABLE_CAPACITY,
                "spec.devices.*.allowMultipleAllocations",
                "spec.devices.*.capacity.*.requestPolicy"),
            GatedFields.of(
                "DRANodeAllocatableResources",
                "spec.devices.*.nodeAllocatableResourceMappings",
                "spec.devices.*.nodeAllocatableResources"),
            GatedFields.of(
                "DRADeviceCompatibilityGroups",
                "spec.devices.*.consumesCounters.*.compatibilityGroups"),
            GatedFields.of(FeatureGate.DRA_OPTIONAL_NODE_OPERATIONS, "spec.skipNodeOperations"),
            GatedFields.of(
                "DRASharedConsumableCapacity",
                "spec.sharedCounters.*.counters.*.consumptionPolicy",
                "spec.devices.*.consumesCounters.*.counters.*.valueFrom"),
            GatedFields.of("DRAPartitionableDevicesType", "spec.partitionTypeAttribute"),
            GatedFields.of(
                FeatureGate.DRA_LIST_TYPE_ATTRIBUTES,
                "spec.devices.*.attributes.*.bools",
                "spec.devices.*.attributes.*.ints",
                "spec.devices.*.attributes.*.strings",
                "spec.devices.*.attributes.*.versions"))
        .rules(new ResourceSliceRules())
        .warnings(KindWarnings.onCreateAndUpdate(ResourceSliceKind::checkResourceSlice))
        .storage(StorageTraits.indexedBy("spec.nodeName"))
        .fieldLabels(fieldLabels(features, "resource.k8s.io/v1"))
        .table(ResourceSliceKind.class, ResourceSliceKind::cells);
  }

  /// Sets the field selectors of a beta version, whose errors name that version.
  public static KindBuilder withSelectors(KindBuilder beta, KubernetesFeatures features) {
    return beta.fieldLabels(fieldLabels(features, beta.address().apiVersion()));
  }

  private static FieldLabels fieldLabels(KubernetesFeatures features, String apiVersion) {
    FieldLabels labels =
        VersionChange.DRA_POOL_FIELD_SELECTOR.isIn(features)
            ? FieldLabels.of("metadata.name", "spec.nodeName", "spec.driver", "spec.pool.name")
            : FieldLabels.of("metadata.name", "spec.nodeName", "spec.driver");
    return labels.withError(
        label -> "field label not supported for " + apiVersion + ", Kind=ResourceSlice: " + label);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.text("spec", "nodeName"),
        o.text("spec", "driver"),
        o.text("spec", "pool", "name"),
        o.age());
  }

  private static void checkResourceSlice(ValidatedField slice, WarningList warnings) {
    ValidatedField driver = slice.field("spec", "driver");
    if (slice.has(VersionChange.DRA_DRIVER_CASE_WARNING)
        && !driver.text().equals(driver.text().toLowerCase(Locale.ROOT))) {
      warnings.add(
          driver.path()
              + ": driver names should be lowercase; "
              + FieldError.quote(driver.text())
              + " contains uppercase characters");
    }
  }

  static ObjectValue withAllocationMultipliers(ObjectValue device) {
    Optional<ObjectValue> mappings = device.object("nodeAllocatableResourceMappings");
    if (mappings.isEmpty()) {
      return device;
    }
    ObjectValue.Builder result = ObjectValue.builder().putAll(mappings.get());
    for (String name : mappings.get().names()) {
      if (mappings.get().get(name).orElse(NullValue.NULL) instanceof ObjectValue mapping
          && !mapping.has("allocationMultiplier")) {
        result.put(name, mapping.with("allocationMultiplier", Value.of("1")));
      }
    }
    return device.with("nodeAllocatableResourceMappings", result.build());
  }
}
