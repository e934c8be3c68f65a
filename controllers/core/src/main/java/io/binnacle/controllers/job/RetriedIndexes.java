package io.binnacle.controllers.job;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The indexes to retry of a Job with `backoffLimitPerIndex`.
///
/// The last failed pod of each index keeps its finalizer until it is replaced, since the numbers of
/// failures in the annotations of the new pod are derived from it.
///
/// @param lastFailures the last failed pod of each index to retry
record RetriedIndexes(Map<Integer, Pod> lastFailures) {

  static RetriedIndexes of(JobState state) {
    if (state.spec().backoffLimitPerIndex().isEmpty()) {
      return new RetriedIndexes(Map.of());
    }
    IndexRanges ended = state.succeededIndexes().with(state.failedIndexes());
    Set<Integer> active = new HashSet<>();
    state.active().forEach(pod -> CompletionIndex.of(pod).ifPresent(active::add));
    Map<Integer, Pod> lastFailures = new HashMap<>();
    for (Pod pod : state.pods()) {
      if (TrackingFinalizer.isOn(pod) && state.hasFailed(pod)) {
        state
            .index(pod)
            .filter(index -> !ended.contains(index) && !active.contains(index))
            .ifPresent(index -> lastFailures.merge(index, pod, RetriedIndexes::later));
      }
    }
    return new RetriedIndexes(HashTables.copyOf(lastFailures));
  }

  private static Pod later(Pod first, Pod second) {
    return failures(first) <= failures(second) && !EndTime.of(second).isBefore(EndTime.of(first))
        ? second
        : first;
  }

  private static int failures(Pod pod) {
    return CompletionIndex.failures(pod) + CompletionIndex.ignoredFailures(pod);
  }

  boolean mustKeep(Pod pod) {
    return CompletionIndex.of(pod)
        .flatMap(this::lastFailure)
        .filter(last -> last.uid().equals(pod.uid()))
        .isPresent();
  }

  Optional<Pod> lastFailure(int index) {
    return Optional.ofNullable(lastFailures.get(index));
  }

  /// Returns how long no pod may be created for an index; zero or negative if one may be now.
  Duration remaining(int index, Instant now) {
    return lastFailure(index)
        .map(pod -> new Backoff(failures(pod) + 1, EndTime.of(pod)).remaining(now))
        .orElse(Duration.ZERO);
  }

  /// Returns the given indexes for which a pod may be created now.
  List<Integer> due(List<Integer> indexes, Instant now) {
    List<Integer> due = new ArrayList<>(indexes);
    due.removeIf(index -> remaining(index, now).isPositive());
    return due;
  }
}
