package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.GatedFeature;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The annotations that held init containers before `spec.initContainers`. No version has a gate
/// that enables them, so writes always drop them. Pure.
public final class InitContainerAnnotations implements GatedFeature {
  private static final List<String> KEYS =
      List.of(
          "pod.beta.kubernetes.io/init-containers",
          "pod.alpha.kubernetes.io/init-containers",
          "pod.beta.kubernetes.io/init-container-statuses",
          "pod.alpha.kubernetes.io/init-container-statuses");

  /// The path of the pod template; empty for a pod.
  private final String[] template;

  /// @param podSpec the path of the pod specification in the kind
  InitContainerAnnotations(String podSpec) {
    String[] steps = podSpec.split("\\.", -1);
    this.template = Arrays.copyOf(steps, steps.length - 1);
  }

  /// Returns a pod or a template as mutating admission and field managers see it.
  static ObjectValue afterDecoding(ObjectValue holder, KubernetesFeatures features) {
    return VersionChange.INIT_ANNOTATIONS_DROPPED_LATE.isIn(features) ? holder : removeFrom(holder);
  }

  public static ObjectValue removeFrom(ObjectValue holder) {
    ObjectValue annotations = holder.object("metadata", "annotations").orElse(ObjectValue.empty());
    ObjectValue result = holder;
    for (String key : KEYS) {
      if (annotations.has(key)) {
        result = result.withoutAt("metadata", "annotations", key);
      }
    }
    return result;
  }

  @Override
  public String gate() {
    return "";
  }

  @Override
  public ObjectValue drop(ObjectValue object, Optional<ObjectValue> old) {
    if (template.length == 0) {
      return removeFrom(object);
    }
    ObjectValue holder = object.object(template).orElse(ObjectValue.empty());
    ObjectValue cleaned = removeFrom(holder);
    return cleaned.equals(holder) ? object : object.withAt(cleaned, template);
  }
}
