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
    return value.hasTextAt("Indexed", "completionMode");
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
    return new PodFailurePolicy(value.objects("podFailurePolicy", "rules"));
  }

  SuccessPolicy successPolicy() {
    return new SuccessPolicy(value.objects("successPolicy", "rules"));
  }

  /// Whether pods that are being deleted are replaced only when they have ended.
  boolean replacesOnlyEndedPods() {
    return value.has("podFailurePolicy") || value.hasTextAt("Failed", "podReplacementPolicy");
  }

  boolean restartsContainers() {
    return value.hasTextAt("OnFailure", "template", "spec", "restartPolicy");
  }

  /// Whether another controller is in charge of the Job.
  boolean isManagedElsewhere() {
    return value.text("managedBy").filter(controller -> !controller.equals(CONTROLLER)).isPresent();
  }
}
