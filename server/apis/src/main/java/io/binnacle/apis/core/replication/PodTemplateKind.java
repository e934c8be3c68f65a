package io.binnacle.apis.core.replication;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.PodTemplateRules;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PodTemplate of `v1`.
public final class PodTemplateKind {
  private PodTemplateKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("v1", "PodTemplate", "podtemplates")
        .traits(KindTraits.plain().withGeneration("template").withDeletedObjectReturned())
        .gatedFields(GatedPodFields.at("template.spec"))
        .rules(new PodTemplateRules())
        .warnings(
            new WorkloadWarnings(/* namesPods= */ false, /* checksOldTemplate= */ false, List.of()))
        .table(PodTemplateKind.class, PodTemplateKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.containerNames("template", "spec"),
        o.containerImages("template", "spec"),
        o.labels("template", "metadata", "labels"));
  }
}
