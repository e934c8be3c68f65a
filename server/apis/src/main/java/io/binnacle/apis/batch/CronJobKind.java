package io.binnacle.apis.batch;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind CronJob of `batch/v1`.
public final class CronJobKind {
  private CronJobKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("batch/v1", "CronJob", "cronjobs")
        .shortNames("cj")
        .categories("all")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withGeneration("spec"))
        .defaults(
            constant("batch.v1.CronJobSpec", "concurrencyPolicy", "Allow"),
            constant("batch.v1.CronJobSpec", "suspend", Value.of(false)),
            constant("batch.v1.CronJobSpec", "successfulJobsHistoryLimit", 3),
            constant("batch.v1.CronJobSpec", "failedJobsHistoryLimit", 1))
        .gatedFields(GatedPodFields.at("spec.jobTemplate.spec.template.spec"))
        .gatedFields(
            GatedFields.of("WorkloadWithJob", "spec.jobTemplate.spec.scheduling"),
            GatedFields.of(
                "PodFailurePolicyName", "spec.jobTemplate.spec.podFailurePolicy.rules.*.name"))
        .metadataChecks("status")
        .rules(new CronJobRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ true,
                /* checksOldTemplate= */ false,
                List.of("spec", "jobTemplate", "spec")))
        .table(CronJobKind.class, CronJobKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    String[] pod = {"spec", "jobTemplate", "spec", "template", "spec"};
    String suspended =
        o.has("spec", "suspend")
            ? o.flag("spec", "suspend") ? "True" : "False"
            : PrintedObject.UNSET;
    return row(
        o.name(),
        o.text("spec", "schedule"),
        o.textOr(NONE, "spec", "timeZone"),
        suspended,
        o.count("status", "active"),
        o.has("status", "lastScheduleTime") ? o.since("status", "lastScheduleTime") : NONE,
        o.age(),
        o.containerNames(pod),
        o.containerImages(pod),
        o.selector("spec", "jobTemplate", "spec", "selector"));
  }
}
