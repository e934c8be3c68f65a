package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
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
record EndedPods(
    JobStatus status, Set<String> tracked, List<ObjectValue> ended, boolean isComplete) {
  /// Limits the size of the status.
  private static final int MAX_UNCOUNTED = 500;

  /// @param outcome the outcome of the Job; empty if it is not decided
  static EndedPods of(JobState state, RetriedIndexes retried, Optional<JobOutcome> outcome) {
    List<ObjectValue> candidates =
        state.pods().stream()
            .filter(TrackingFinalizer::isOn)
            .sorted(Comparator.comparingInt(pod -> CompletionIndex.of(pod).orElse(-1)))
            .toList();
    Set<String> tracked = new HashSet<>();
    candidates.forEach(pod -> tracked.add(ObjectMeta.uid(pod)));
    JobStatus status = state.status().count(tracked);
    Set<String> succeeded = new LinkedHashSet<>(status.uncounted(JobStatus.SUCCEEDED));
    Set<String> failed = new LinkedHashSet<>(status.uncounted(JobStatus.FAILED));
    boolean isJobBeingDeleted = ObjectMeta.isBeingDeleted(status.job());
    boolean isFailure = outcome.filter(decided -> !decided.isSuccess()).isPresent();
    List<ObjectValue> ended = new ArrayList<>();
    int indexes = 0;
    for (ObjectValue pod : candidates) {
      if (indexes + succeeded.size() + failed.size() >= MAX_UNCOUNTED) {
        return new EndedPods(
            withUncounted(status, succeeded, failed), tracked, ended, /* isComplete= */ false);
      }
      boolean hasSucceeded = JobState.hasSucceeded(pod);
      boolean hasFailed = state.hasFailed(pod);
      if (!isJobBeingDeleted
          && outcome.isEmpty()
          && !hasSucceeded
          && (!hasFailed || retried.mustKeep(pod))) {
        continue;
      }
      ended.add(pod);
      String uid = ObjectMeta.uid(pod);
      if (hasSucceeded && !failed.contains(uid)) {
        if (state.spec().isIndexed()) {
          indexes++;
        } else {
          succeeded.add(uid);
        }
      } else if ((hasFailed || isFailure)
          && state.hasValidIndex(pod)
          && state.spec().podFailurePolicy().decide(pod).isCounted()) {
        failed.add(uid);
      }
    }
    return new EndedPods(
        withUncounted(status, succeeded, failed), tracked, ended, /* isComplete= */ true);
  }

  private static JobStatus withUncounted(
      JobStatus status, Set<String> succeeded, Set<String> failed) {
    return status
        .withUncounted(JobStatus.SUCCEEDED, List.copyOf(succeeded))
        .withUncounted(JobStatus.FAILED, List.copyOf(failed));
  }
}
