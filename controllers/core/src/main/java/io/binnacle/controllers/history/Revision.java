package io.binnacle.controllers.history;

import io.binnacle.controllers.common.SortedJson;
import io.binnacle.controllers.common.pod.TemplateComparison;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.core.v1.PodTemplateSpec;
import java.time.Instant;
import java.util.Comparator;

/// A ControllerRevision with a template that a workload has or had.
///
/// Its `data` is the patch that restores this template in the workload. `kubectl rollout undo`
/// sends it.
public record Revision(ControllerRevision object) {
  private static final String PATCH_DIRECTIVE = "$patch";

  /// Oldest first.
  static final Comparator<Revision> ORDER =
      Comparator.comparingLong(Revision::number)
          .thenComparing(
              revision -> revision.object.metadata().creationTimestamp().orElse(Instant.EPOCH))
          .thenComparing(Revision::name);

  /// Returns the `data` of a template. Its members are sorted: kubectl and kube-controller-manager
  /// compare it byte by byte with the JSON that they write.
  static ObjectValue dataOf(PodTemplateSpec template) {
    Value patch =
        SortedJson.sorted(template.json().with(PATCH_DIRECTIVE, new TextValue("replace")));
    return ObjectValue.empty().withAt(patch, "spec", "template");
  }

  public String name() {
    return object.name();
  }

  public long number() {
    return object.revision();
  }

  public PodTemplateSpec template() {
    ObjectValue patch =
        object.data().flatMap(data -> data.object("spec", "template")).orElse(ObjectValue.empty());
    return PodTemplateSpec.of(patch.without(PATCH_DIRECTIVE));
  }

  boolean hasTemplate(PodTemplateSpec other, KubernetesVersion version) {
    return TemplateComparison.SERIALIZED.isSame(version, template().json(), other.json());
  }
}
