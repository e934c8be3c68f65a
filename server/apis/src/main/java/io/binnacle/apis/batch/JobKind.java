package io.binnacle.apis.batch;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.apis.kind.DefaultOnReadMark;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.WorkloadCells;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The kind Job of `batch/v1`.
public final class JobKind {
  private static final long DEFAULT_BACKOFF_LIMIT = 6;

  private JobKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("batch/v1", "Job", "jobs")
        .categories("all")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus()
                .withGeneration("spec")
                .withDefaultPropagation(DefaultPropagation.ORPHAN))
        .strategy(JobStrategy::new)
        .defaults(
            constant("batch.v1.PodFailurePolicyOnPodConditionsPattern", "status", "True"),
            computed("batch.v1.Job", JobKind::withJobDefaults))
        .gatedFields(GatedPodFields.at("spec.template.spec"))
        .gatedFields(
            GatedFields.of("WorkloadWithJob", "spec.scheduling"),
            GatedFields.of("PodFailurePolicyName", "spec.podFailurePolicy.rules.*.name"))
        .when(
            !VersionChange.SINGLE_JOB_VALIDATION.isIn(features),
            job -> job.metadataChecks("", AS_NEW, AS_CHANGED))
        .hidden(new DefaultOnReadMark("metadata", "labels", /* marksNewObjects= */ false))
        .rules(new JobRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ true, /* checksOldTemplate= */ false, List.of("spec")))
        .fieldLabels(
            FieldLabels.of("metadata.name", "metadata.namespace", "status.successful")
                .withError(label -> "field label \"" + label + "\" not supported for Job"))
        .table(JobKind.class, JobKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        jobStatus(o),
        jobCompletions(o),
        jobDuration(o),
        o.age(),
        WorkloadCells.containerNames(o),
        WorkloadCells.containerImages(o),
        o.selector("spec", "selector"));
  }

  private static String jobStatus(PrintedObject o) {
    if (conditionIsTrue(o, "Complete")) {
      return "Complete";
    }
    if (conditionIsTrue(o, "Failed")) {
      return "Failed";
    }
    if (o.isBeingDeleted()) {
      return "Terminating";
    }
    for (String condition : List.of("Suspended", "FailureTarget", "SuccessCriteriaMet")) {
      if (conditionIsTrue(o, condition)) {
        return condition;
      }
    }
    return "Running";
  }

  private static boolean conditionIsTrue(PrintedObject o, String condition) {
    return o.condition(condition).filter("True"::equals).isPresent();
  }

  private static String jobCompletions(PrintedObject o) {
    long succeeded = o.number("status", "succeeded");
    if (o.has("spec", "completions")) {
      return succeeded + "/" + o.number("spec", "completions");
    }
    long parallelism = o.number("spec", "parallelism");
    return succeeded + "/1" + (parallelism > 1 ? " of " + parallelism : "");
  }

  private static String jobDuration(PrintedObject o) {
    Optional<Instant> start = HumanDuration.parseTimestamp(o.text("status", "startTime"));
    Optional<Instant> end = HumanDuration.parseTimestamp(o.text("status", "completionTime"));
    if (start.isEmpty()) {
      return "";
    }
    return end.isPresent()
        ? HumanDuration.format(Duration.between(start.get(), end.get()))
        : o.ageFormat().apply(start.get());
  }

  /// Sets the defaults that apply to Jobs but not to job templates.
  private static ObjectValue withJobDefaults(ObjectValue job) {
    ObjectValue spec = job.object("spec").orElse(ObjectValue.empty());
    if (!spec.has("completions") && !spec.has("parallelism")) {
      spec = spec.with("completions", Value.of(1)).with("parallelism", Value.of(1));
    }
    spec = MissingFields.add(spec, "parallelism", Value.of(1));
    long backoffLimit =
        spec.has("backoffLimitPerIndex") ? Integer.MAX_VALUE : DEFAULT_BACKOFF_LIMIT;
    spec = MissingFields.add(spec, "backoffLimit", Value.of(backoffLimit));
    spec = MissingFields.add(spec, "completionMode", Value.of("NonIndexed"));
    spec = MissingFields.add(spec, "suspend", Value.of(false));
    String replacement = spec.has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed";
    spec = MissingFields.add(spec, "podReplacementPolicy", Value.of(replacement));
    spec = MissingFields.add(spec, "manualSelector", Value.of(false));
    Optional<ObjectValue> labels = spec.object("template", "metadata", "labels");
    boolean unlabelled = job.object("metadata", "labels").filter(l -> !l.isEmpty()).isEmpty();
    ObjectValue result = job.with("spec", spec);
    return unlabelled && labels.filter(l -> !l.isEmpty()).isPresent()
        ? result.withAt(labels.get(), "metadata", "labels")
        : result;
  }
}
