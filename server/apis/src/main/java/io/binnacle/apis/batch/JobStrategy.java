package io.binnacle.apis.batch;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The strategy for Jobs: the server generates a unique selector and its labels unless
/// `manualSelector` is set.
record JobStrategy(KindTraits traits) implements Strategy {
  private static final String PODS_PRESERVED_WARNING =
      "child pods are preserved by default when jobs are deleted; set"
          + " propagationPolicy=Background to remove them or set propagationPolicy=Orphan to"
          + " suppress this warning";
  private static final String CONTROLLER_UID = "batch.kubernetes.io/controller-uid";
  private static final int GENERATED_LABELS = 4;

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    ObjectValue job = object;
    if (!job.flag("spec", "manualSelector")) {
      TextValue name = Value.of(context.key().name());
      TextValue uid = Value.of(object.text("metadata", "uid").orElse(""));
      job = withTemplateLabel(job, "job-name", name);
      job = withTemplateLabel(job, "batch.kubernetes.io/job-name", name);
      job = withTemplateLabel(job, "controller-uid", uid);
      job = withTemplateLabel(job, CONTROLLER_UID, uid);
      if (job.at("spec", "selector", "matchLabels", CONTROLLER_UID).isEmpty()) {
        job = job.withAt(uid, "spec", "selector", "matchLabels", CONTROLLER_UID);
      }
      if (sharesLabels(context.submitted())) {
        job = job.withAt(templateLabels(job), "metadata", "labels");
      }
    }
    return traits.beginGeneration(traits.dropStatus(job));
  }

  /// A Job without any labels gets the generated ones of its template only when it is read.
  @Override
  public boolean lacksDefaultWhenCreated(ObjectValue job) {
    ObjectValue labels = templateLabels(job);
    return labels.size() == GENERATED_LABELS
        && labels.has(CONTROLLER_UID)
        && job.object("metadata", "labels").filter(labels::equals).isPresent();
  }

  /// Whether the Job got the labels of its template by default. In Go both then share one map, so
  /// that labels added to the template are added to the Job as well.
  private static boolean sharesLabels(ObjectValue submitted) {
    return !templateLabels(submitted).isEmpty()
        && submitted.object("metadata", "labels").orElse(ObjectValue.empty()).isEmpty();
  }

  private static ObjectValue templateLabels(ObjectValue job) {
    return job.object("spec", "template", "metadata", "labels").orElse(ObjectValue.empty());
  }

  @Override
  public List<String> deletionWarnings(boolean propagationGiven) {
    return propagationGiven ? List.of() : List.of(PODS_PRESERVED_WARNING);
  }

  private static ObjectValue withTemplateLabel(ObjectValue job, String label, Value value) {
    String[] path = {"spec", "template", "metadata", "labels", label};
    return job.at(path).isPresent() ? job : job.withAt(value, path);
  }
}
