package io.binnacle.controllers.job;

import io.binnacle.views.core.v1.Pod;
import java.util.Optional;

/// Reads the annotations of the pods of indexed Jobs: the index of a pod, and the failures of
/// earlier pods with the index. Malformed annotations count as absent, since users can change them.
final class CompletionIndex {
  /// The index of the pod: an annotation and a label.
  static final String INDEX = "batch.kubernetes.io/job-completion-index";

  /// How many earlier pods with the index have failed.
  static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";

  /// How many failures of earlier pods with the index the `podFailurePolicy` has ignored.
  static final String IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count";

  private CompletionIndex() {}

  static Optional<Integer> of(Pod pod) {
    return number(pod, INDEX);
  }

  static int failures(Pod pod) {
    return number(pod, FAILURES).orElse(0);
  }

  static int ignoredFailures(Pod pod) {
    return number(pod, IGNORED_FAILURES).orElse(0);
  }

  private static Optional<Integer> number(Pod pod, String annotation) {
    try {
      return pod.annotation(annotation).map(Integer::parseInt).filter(number -> number >= 0);
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }
}
