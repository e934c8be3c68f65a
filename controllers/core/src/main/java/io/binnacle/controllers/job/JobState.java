package io.binnacle.controllers.job;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.batch.v1.JobSpec;
import io.binnacle.views.batch.v1.UncountedTerminatedPods;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// A Job with its pods, and what follows from the states of the pods.
///
/// @param pods all pods of the Job, of which those with the finalizer are not yet counted
record JobState(Job job, List<Pod> pods) {
  JobSpec spec() {
    return job.spec();
  }

  /// Whether each pod has an index, and a pod must succeed for each index.
  boolean isIndexed() {
    return spec().completionMode().orElse("").equals("Indexed");
  }

  boolean isSuspended() {
    return spec().suspend().orElse(false);
  }

  PodFailurePolicy failurePolicy() {
    return new PodFailurePolicy(spec().podFailurePolicy().rules());
  }

  /// Whether pods that are being deleted are replaced only when they have ended.
  boolean replacesOnlyEndedPods() {
    return spec().podFailurePolicy().isPresent()
        || spec().podReplacementPolicy().orElse("").equals("Failed");
  }

  /// Returns the pods that run or will run.
  List<Pod> active() {
    return pods.stream().filter(Pods::isActive).toList();
  }

  /// Returns the pods that are being deleted and have not ended.
  List<Pod> terminating() {
    return pods.stream().filter(pod -> pod.isBeingDeleted() && !Pods.hasEnded(pod)).toList();
  }

  static boolean hasSucceeded(Pod pod) {
    return pod.status().phase().equals("Succeeded");
  }

  /// Whether a pod has failed. One that is being deleted may never get that phase, for example
  /// because its node is gone; it counts too, unless the Job waits for its end.
  boolean hasFailed(Pod pod) {
    return pod.status().phase().equals("Failed")
        || (!replacesOnlyEndedPods() && pod.isBeingDeleted() && !hasSucceeded(pod));
  }

  /// Returns the pods that have succeeded since the status was written.
  List<Pod> newSuccesses() {
    return endedSince(uncounted().succeeded(), JobState::hasSucceeded);
  }

  /// Returns the pods that have failed since the status was written.
  List<Pod> newFailures() {
    return endedSince(uncounted().failed(), this::hasFailed);
  }

  private UncountedTerminatedPods uncounted() {
    return job.status().uncountedTerminatedPods();
  }

  private List<Pod> endedSince(List<String> uids, Predicate<Pod> hasEnded) {
    Set<String> uncounted = HashTables.setOf(uids);
    return pods.stream()
        .filter(TrackingFinalizer::isOn)
        .filter(hasEnded)
        .filter(pod -> !uncounted.contains(pod.uid()) && hasValidIndex(pod))
        .toList();
  }

  /// Whether a pod has an index of the Job, if it must have one.
  boolean hasValidIndex(Pod pod) {
    return !isIndexed() || index(pod).isPresent();
  }

  /// Returns the index of a pod; empty if the Job has no such index.
  Optional<Integer> index(Pod pod) {
    return CompletionIndex.of(pod).filter(index -> index < completions());
  }

  /// Returns the number of indexes of an indexed Job.
  int completions() {
    return spec().completions().orElse(0);
  }

  /// Returns how many pods have succeeded; for an indexed Job, how many indexes.
  int succeeded() {
    return isIndexed()
        ? succeededIndexes().size()
        : job.status().succeeded() + uncounted().succeeded().size() + newSuccesses().size();
  }

  /// Returns how many pods have failed, without those that the policy ignores.
  int failed() {
    PodFailurePolicy policy = failurePolicy();
    long counted = newFailures().stream().filter(pod -> policy.decide(pod).isCounted()).count();
    return job.status().failed() + uncounted().failed().size() + (int) counted;
  }

  IndexRanges succeededIndexes() {
    return indexes(job.status().completedIndexes(), JobState::hasSucceeded);
  }

  /// Returns the indexes that are not retried, if `backoffLimitPerIndex` is set.
  IndexRanges failedIndexes() {
    String recorded = job.status().failedIndexes().orElse("");
    return spec()
        .backoffLimitPerIndex()
        .map(limit -> indexes(recorded, pod -> isLastFailure(pod, limit)))
        .orElse(IndexRanges.NONE);
  }

  private IndexRanges indexes(String recorded, Predicate<Pod> isMember) {
    List<Integer> added =
        pods.stream()
            .filter(pod -> TrackingFinalizer.isOn(pod) && isMember.test(pod))
            .flatMap(pod -> index(pod).stream())
            .toList();
    return IndexRanges.parse(recorded, completions()).with(IndexRanges.of(added));
  }

  private boolean isLastFailure(Pod pod, int limit) {
    return hasFailed(pod)
        && switch (failurePolicy().decide(pod).action()) {
          case FAIL_INDEX -> true;
          case IGNORE -> false;
          case COUNT, FAIL_JOB -> CompletionIndex.failures(pod) >= limit;
        };
  }
}
