package io.binnacle.controllers.history;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SortedJson;
import io.binnacle.controllers.pod.TemplateComparison;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Comparator;

/// A ControllerRevision with a template that a workload has or had.
///
/// Its `data` is the patch that restores this template in the workload. `kubectl rollout undo`
/// sends it.
public record Revision(ObjectValue object) {
  private static final String PATCH_DIRECTIVE = "$patch";

  /// Oldest first.
  static final Comparator<Revision> ORDER =
      Comparator.comparingLong(Revision::number)
          .thenComparing(revision -> ObjectMeta.created(revision.object).orElse(Instant.EPOCH))
          .thenComparing(Revision::name);

  /// Returns the `data` of a workload's current template. Its members are sorted: kubectl and
  /// kube-controller-manager compare it byte by byte with the JSON that they write.
  static ObjectValue dataOf(ObjectValue workload) {
    ObjectValue template = workload.object("spec", "template").orElse(ObjectValue.empty());
    Value patch = SortedJson.sorted(template.with(PATCH_DIRECTIVE, new TextValue("replace")));
    return ObjectValue.empty().withAt(patch, "spec", "template");
  }

  public String name() {
    return ObjectMeta.name(object);
  }

  public long number() {
    return object.integer("revision").orElse(0L);
  }

  /// Returns the `PodTemplateSpec`.
  public ObjectValue template() {
    return object
        .object("data", "spec", "template")
        .orElse(ObjectValue.empty())
        .without(PATCH_DIRECTIVE);
  }

  /// Returns a workload with the template of this revision.
  public ObjectValue restore(ObjectValue workload) {
    return workload.withAt(template(), "spec", "template");
  }

  /// Whether the template is that of the workload.
  public boolean isTemplateOf(ObjectValue workload) {
    return TemplateComparison.isSame(
        template(), workload.object("spec", "template").orElse(ObjectValue.empty()));
  }
}
