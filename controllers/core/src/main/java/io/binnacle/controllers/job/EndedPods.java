package io.binnacle.controllers.job;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.batch.v1.JobStatus;
import io.binnacle.views.batch.v1.UncountedTerminatedPods;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Selects the ended pods of a Job to count.
///
/// Three steps ensure that each pod is counted exactly once, even after an interruption: the pods
/// are added to `status.uncountedTerminatedPods`, then they lose their finalizer, and then they
/// move from that list to the counters.
///
/// @param status the status with the uncounted pods
/// @param tracked the uids of the pods with the finalizer
/// @param ended the pods that must lose the finalizer
/// @param isComplete whether no pods are left for the next reconciliation
record EndedPods(JobStatus status, Set<String> tracked, List<Pod> ended, boolean isComplete) {
  /// Limits the size of the status.
  private static final int MAX_UNCOUNTED = 500;

  /// @param outcome the outcome of the Job; empty if it is not decided
  static EndedPods of(JobState state, RetriedIndexes retried, Optional<JobOutcome> outcome) {
    List<Pod> candidates =
        state.pods().stream()
            .filter(TrackingFinalizer::isOn)
            .sorted(Comparator.comparingInt(pod -> CompletionIndex.of(pod).orElse(-1)))
            .toList();
    Set<String> tracked = new HashSet<>();
    candidates.forEach(pod -> tracked.add(pod.uid()));
    JobStatus status = count(state.job().status(), tracked);
    Set<String> succeeded = new LinkedHashSet<>(status.uncountedTerminatedPods().succeeded());
    Set<String> failed = new LinkedHashSet<>(status.uncountedTerminatedPods().failed());
    boolean isJobBeingDeleted = state.job().isBeingDeleted();
    boolean isFailure = outcome.filter(decided -> !decided.isSuccess()).isPresent();
    List<Pod> ended = new ArrayList<>();
    int indexes = 0;
    for (Pod pod : candidates) {
      if (indexes + succeeded.size() + failed.size() >= MAX_UNCOUNTED) {
        return new EndedPods(
            withUncounted(status, succeeded, failed), tracked, ended, /* isComplete= */ false);
      }
      boolean hasSucceeded = JobState.hasSucceeded(pod);
      boolean hasFailed = state.hasFailed(pod) && !isTerminatingWithJob(pod, state);
      if (!isJobBeingDeleted
          && outcome.isEmpty()
          && !hasSucceeded
          && (!hasFailed || retried.mustKeep(pod))) {
        continue;
      }
      ended.add(pod);
      String uid = pod.uid();
      if (hasSucceeded && !failed.contains(uid)) {
        if (state.isIndexed()) {
          indexes++;
        } else {
          succeeded.add(uid);
        }
      } else if ((hasFailed || isFailure)
          && state.hasValidIndex(pod)
          && state.failurePolicy().decide(pod).isCounted()) {
        failed.add(uid);
      }
    }
    return new EndedPods(
        withUncounted(status, succeeded, failed), tracked, ended, /* isComplete= */ true);
  }

  /// Whether a pod would count as failed only if the garbage collector was faster than this
  /// controller, which stops tracking the pods of a deleted Job. With `backoffLimitPerIndex`, a pod
  /// may instead have been deleted long ago, and have waited for its replacement.
  private static boolean isTerminatingWithJob(Pod pod, JobState state) {
    return state.job().isBeingDeleted()
        && !Pods.hasEnded(pod)
        && state.spec().backoffLimitPerIndex().isEmpty();
  }

  private static JobStatus withUncounted(
      JobStatus status, Set<String> succeeded, Set<String> failed) {
    return status.withUncountedTerminatedPods(
        uids -> uids.withSucceeded(List.copyOf(succeeded)).withFailed(List.copyOf(failed)));
  }

  /// Moves the uncounted pods that no longer have the finalizer to the counters.
  ///
  /// @param tracked the uids of the pods that still have it
  static JobStatus count(JobStatus status, Set<String> tracked) {
    UncountedTerminatedPods before = status.uncountedTerminatedPods();
    List<String> succeeded = before.succeeded().filter(tracked::contains);
    List<String> failed = before.failed().filter(tracked::contains);
    return status
        .withUncountedTerminatedPods(before.withSucceeded(succeeded).withFailed(failed))
        .withSucceeded(status.succeeded() + before.succeeded().size() - succeeded.size())
        .withFailed(status.failed() + before.failed().size() - failed.size());
  }
}
