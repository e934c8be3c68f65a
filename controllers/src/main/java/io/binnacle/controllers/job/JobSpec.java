package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Reads the `spec` of a Job.
///
/// @param value the `spec` of the Job, with the defaults that the API server has set
record JobSpec(ObjectValue value) {
  private static final String CONTROLLER = "kubernetes.io/job-controller";

  static JobSpec of(ObjectValue job) {
    return new JobSpec(job.object("spec").orElse(ObjectValue.empty()));
  }

  int parallelism() {
    return FieldValues.number(value, "parallelism");
  }

  /// Returns how many pods must succeed; empty if one success is enough.
  Optional<Integer> completions() {
    return number("completions");
  }

  private Optional<Integer> number(String field) {
    return value.integer(field).map(Long::intValue);
  }

  /// Whether each pod has an index, and a pod must succeed for each index.
  boolean isIndexed() {
    return value.text("completionMode").equals(Optional.of("Indexed"));
  }

  boolean isSuspended() {
    return value.flag("suspend");
  }

  int backoffLimit() {
    return FieldValues.number(value, "backoffLimit");
  }

  Optional<Integer> backoffLimitPerIndex() {
    return number("backoffLimitPerIndex");
  }

  Optional<Integer> maxFailedIndexes() {
    return number("maxFailedIndexes");
  }

  /// Returns the deadline; empty if there is none. A longer one has no effect, and could exceed the
  /// range of `Instant`.
  Optional<Long> activeDeadlineSeconds() {
    return value.integer("activeDeadlineSeconds").filter(seconds -> seconds <= Integer.MAX_VALUE);
  }

  PodFailurePolicy podFailurePolicy() {
    return new PodFailurePolicy(FieldValues.objects(value, "podFailurePolicy", "rules"));
  }

  SuccessPolicy successPolicy() {
    return new SuccessPolicy(FieldValues.objects(value, "successPolicy", "rules"));
  }

  /// Whether pods that are being deleted are replaced only when they have ended.
  boolean replacesOnlyEndedPods() {
    return value.has("podFailurePolicy")
        || value.text("podReplacementPolicy").equals(Optional.of("Failed"));
  }

  boolean restartsContainers() {
    return value.text("template", "spec", "restartPolicy").equals(Optional.of("OnFailure"));
  }

  /// Whether another controller is in charge of the Job.
  boolean isManagedElsewhere() {
    return value.text("managedBy").filter(controller -> !controller.equals(CONTROLLER)).isPresent();
  }
}
