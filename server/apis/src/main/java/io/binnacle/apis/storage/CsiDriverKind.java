package io.binnacle.apis.storage;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.UNSET;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Collectors;

/// The kind CSIDriver of `storage.k8s.io/v1`.
public final class CsiDriverKind {
  private CsiDriverKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("storage.k8s.io/v1", "CSIDriver", "csidrivers")
        .traits(
            KindTraits.plain()
                .withGeneration("spec")
                .withoutFirstGeneration()
                .withResourceVersionRequired()
                .withDeletedObjectReturned())
        .defaults(
            constant("storage.v1.CSIDriverSpec", "attachRequired", Value.of(true)),
            constant("storage.v1.CSIDriverSpec", "podInfoOnMount", Value.of(false)),
            constant("storage.v1.CSIDriverSpec", "storageCapacity", Value.of(false)),
            constant("storage.v1.CSIDriverSpec", "fsGroupPolicy", "ReadWriteOnceWithFSType"),
            constant(
                "storage.v1.CSIDriverSpec",
                "volumeLifecycleModes",
                ListValue.of(Value.of("Persistent"))),
            constant("storage.v1.CSIDriverSpec", "requiresRepublish", Value.of(false)),
            constant("storage.v1.CSIDriverSpec", "seLinuxMount", Value.of(false)))
        .when(
            FeatureGate.VOLUME_LIMIT_SCALING.isEnabledIn(features),
            kind ->
                kind.defaults(
                    constant(
                        "storage.v1.CSIDriverSpec",
                        "preventPodSchedulingIfMissing",
                        Value.of(false))))
        .gatedFields(
            GatedFields.of(FeatureGate.VOLUME_LIMIT_SCALING, "spec.preventPodSchedulingIfMissing"),
            GatedFields.of(
                FeatureGate.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT,
                "spec.nodeAllocatableUpdatePeriodSeconds"),
            GatedFields.of(
                FeatureGate.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS, "spec.serviceAccountTokenInSecrets"))
        .rules(new CsiDriverRules())
        .warnings(new CsiDriverWarnings())
        .table(CsiDriverKind.class, CsiDriverKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    String modes = String.join(",", o.texts("spec", "volumeLifecycleModes"));
    String audiences =
        o.children("spec", "tokenRequests").stream()
            .map(request -> request.text("audience").orElse(""))
            .collect(Collectors.joining(","));
    return row(
        o.name(),
        !o.has("spec", "attachRequired") || o.flag("spec", "attachRequired"),
        o.flag("spec", "podInfoOnMount"),
        o.flag("spec", "storageCapacity"),
        o.has("spec", "tokenRequests") ? audiences : UNSET,
        o.flag("spec", "requiresRepublish"),
        modes.isEmpty() ? NONE : modes,
        o.age());
  }

  private static final class CsiDriverWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField driver, WarningList warnings) {
      if (driver.isEnabled(FeatureGate.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS)
          && !driver.field("spec", "tokenRequests").isEmpty()
          && !driver.field("spec", "serviceAccountTokenInSecrets").isPresent()) {
        warnings.add(
            "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to"
                + " true to prevent possible logging of tokens in volume attributes");
      }
    }

    @Override
    public void onUpdate(ValidatedField driver, ValidatedField old, WarningList warnings) {
      String[] requests = {"spec", "tokenRequests"};
      if (!driver.field(requests).value().equals(old.field(requests).value())) {
        onCreate(driver, warnings);
      }
    }
  }
}
