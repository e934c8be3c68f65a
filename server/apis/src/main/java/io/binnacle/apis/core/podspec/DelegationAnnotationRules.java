package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.stream.Stream;

/// Validates the annotations with which another controller names the Workload of a Deployment, a
/// ReplicaSet or a Job. They are checked although only alpha features read them.
public final class DelegationAnnotationRules {
  private static final String WORKLOAD = "scheduling.k8s.io/workload-name";
  private static final String TEMPLATE = "scheduling.k8s.io/group-template-name";

  private DelegationAnnotationRules() {}

  /// Checks that an object or a template has both annotations or neither.
  public static void checkPair(ValidatedField object) {
    ValidatedField annotations = object.field("metadata", "annotations");
    if (object.has(VersionChange.DELEGATION_ANNOTATIONS_CHECKED)
        && (annotations.object().has(WORKLOAD) || annotations.object().has(TEMPLATE))) {
      for (String key : List.of(WORKLOAD, TEMPLATE)) {
        annotations
            .entry(key)
            .requireNonEmpty(
                "must be set to a non-empty value when "
                    + WORKLOAD
                    + " or "
                    + TEMPLATE
                    + " is set");
      }
    }
  }

  /// @param more other annotations that are immutable in this kind
  public static void checkUnchanged(ValidatedField object, ObjectValue old, String... more) {
    if (!object.has(VersionChange.DELEGATION_ANNOTATIONS_CHECKED)) {
      return;
    }
    for (String key : Stream.concat(Stream.of(WORKLOAD, TEMPLATE), Stream.of(more)).toList()) {
      ValidatedField annotation = object.field("metadata", "annotations").entry(key);
      if (!annotation.value().equals(old.at("metadata", "annotations", key))) {
        annotation.reportInvalidString("field is immutable");
      }
    }
  }
}
