package io.binnacle.apis.resource;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind DeviceTaintRule of `resource.k8s.io/v1`.
public final class DeviceTaintRuleKind {

  private DeviceTaintRuleKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("resource.k8s.io/v1", "DeviceTaintRule", "devicetaintrules")
        .statusSubresource()
        .traits(traits().withResourceVersionRequired())
        .strategy(DeviceTaintRuleStrategy::new)
        .rules(new DeviceTaintRuleRules())
        .warnings(KindWarnings.onCreateAndUpdate(DeviceTaintRuleKind::warnOfEmptySelector))
        .table(DeviceTaintRuleKind.class, DeviceTaintRuleKind::cells);
  }

  /// Unlike `v1`, the beta version accepts updates without a resourceVersion, and returns the
  /// deleted object.
  public static KindBuilder inV1beta2(KindBuilder kind) {
    return kind.traits(traits().withDeletedObjectReturned());
  }

  private static void warnOfEmptySelector(ValidatedField rule, WarningList warnings) {
    ValidatedField selector = rule.field("spec", "deviceSelector");
    if (rule.has(VersionChange.DRA_EMPTY_SELECTOR_WARNING)
        && selector.isPresent()
        && selector.object().isEmpty()) {
      warnings.add(
          selector.path()
              + ": an empty selector matches every device from every driver in the cluster; set `all: true` to make this explicit and silence this warning");
    }
  }

  private static KindTraits traits() {
    return KindTraits.plain()
        .withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)
        .withGeneration("spec");
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.text("spec", "taint", "key"),
        o.text("spec", "taint", "value"),
        o.text("spec", "taint", "effect"),
        o.has("spec", "taint", "timeAdded") ? o.since("spec", "taint", "timeAdded") : "",
        o.age());
  }
}
