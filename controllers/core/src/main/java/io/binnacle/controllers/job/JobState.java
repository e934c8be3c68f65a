package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// A Job with its pods, and what follows from the states of the pods.
///
/// @param pods all pods of the Job, of which those with the finalizer are not yet counted
record JobState(JobStatus status, JobSpec spec, List<ObjectValue> pods) {

  static JobState of(ObjectValue job, List<ObjectValue> pods) {
    return new JobState(new JobStatus(job), JobSpec.of(job), pods);
  }

  /// Returns the pods that run or will run.
  List<ObjectValue> active() {
    return pods.stream().filter(Pods::isActive).toList();
  }

  /// Returns the pods that are being deleted and have not ended.
  List<ObjectValue> terminating() {
    return pods.stream()
        .filter(pod -> ObjectMeta.isBeingDeleted(pod) && !Pods.hasEnded(pod))
        .toList();
  }

  static boolean hasSucceeded(ObjectValue pod) {
    return Pods.phase(pod).equals("Succeeded");
  }

  /// Whether a pod has failed. One that is being deleted may never get that phase, for example
  /// because its node is gone; it counts too, unless the Job waits for its end.
  boolean hasFailed(ObjectValue pod) {
    return Pods.phase(pod).equals("Failed")
        || (!spec.replacesOnlyEndedPods() && ObjectMeta.isBeingDeleted(pod) && !hasSucceeded(pod));
  }

  /// Returns the pods that have succeeded since the status was written.
  List<ObjectValue> newSuccesses() {
    return endedSince(JobStatus.SUCCEEDED, JobState::hasSucceeded);
  }

  /// Returns the pods that have failed since the status was written.
  List<ObjectValue> newFailures() {
    return endedSince(JobStatus.FAILED, this::hasFailed);
  }

  private List<ObjectValue> endedSince(String counter, Predicate<ObjectValue> hasEnded) {
    Set<String> uncounted = Set.copyOf(status.uncounted(counter));
    return pods.stream()
        .filter(TrackingFinalizer::isOn)
        .filter(hasEnded)
        .filter(pod -> !uncounted.contains(ObjectMeta.uid(pod)) && hasValidIndex(pod))
        .toList();
  }

  /// Whether a pod has an index of the Job, if it must have one.
  boolean hasValidIndex(ObjectValue pod) {
    return !spec.isIndexed() || index(pod).isPresent();
  }

  /// Returns the index of a pod; empty if the Job has no such index.
  Optional<Integer> index(ObjectValue pod) {
    return CompletionIndex.of(pod).filter(index -> index < completions());
  }

  /// Returns the number of indexes of an indexed Job.
  int completions() {
    return spec.completions().orElse(0);
  }

  /// Returns how many pods have succeeded; for an indexed Job, how many indexes.
  int succeeded() {
    return spec.isIndexed()
        ? succeededIndexes().size()
        : status.number(JobStatus.SUCCEEDED)
            + status.uncounted(JobStatus.SUCCEEDED).size()
            + newSuccesses().size();
  }

  /// Returns how many pods have failed, without those that the policy ignores.
  int failed() {
    PodFailurePolicy policy = spec.podFailurePolicy();
    long counted = newFailures().stream().filter(pod -> policy.decide(pod).isCounted()).count();
    return status.number(JobStatus.FAILED)
        + status.uncounted(JobStatus.FAILED).size()
        + (int) counted;
  }

  IndexRanges succeededIndexes() {
    return indexes("completedIndexes", JobState::hasSucceeded);
  }

  /// Returns the indexes that are not retried, if `backoffLimitPerIndex` is set.
  IndexRanges failedIndexes() {
    return spec.backoffLimitPerIndex()
        .map(limit -> indexes("failedIndexes", pod -> isLastFailure(pod, limit)))
        .orElse(IndexRanges.NONE);
  }

  private IndexRanges indexes(String field, Predicate<ObjectValue> isMember) {
    List<Integer> added =
        pods.stream()
            .filter(pod -> TrackingFinalizer.isOn(pod) && isMember.test(pod))
            .flatMap(pod -> index(pod).stream())
            .toList();
    return IndexRanges.parse(status.job().text("status", field).orElse(""), completions())
        .with(IndexRanges.of(added));
  }

  private boolean isLastFailure(ObjectValue pod, int limit) {
    return hasFailed(pod)
        && switch (spec.podFailurePolicy().decide(pod).action()) {
          case FAIL_INDEX -> true;
          case IGNORE -> false;
          case COUNT, FAIL_JOB -> CompletionIndex.failures(pod) >= limit;
        };
  }
}
