package io.binnacle.controllers.job;

import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The changes that give a Job the right number of pods.
sealed interface PodPlan {
  /// The maximum number of pods that one reconciliation creates or deletes.
  int MAX_CHANGES = 500;

  /// Delete surplus pods, which do not count as failed.
  record Delete(List<Pod> pods) implements PodPlan {}

  /// Create pods.
  ///
  /// @param indexes an index for each pod; empty ones if the Job is not indexed
  record Create(List<Optional<Integer>> indexes) implements PodPlan {}

  /// Create pods after a delay, because others have failed.
  record Wait(Duration delay) implements PodPlan {}

  /// The number of pods is right.
  record Keep() implements PodPlan {}

  static PodPlan of(JobState state, RetriedIndexes retried, Backoff backoff, Instant now) {
    List<Pod> active = state.active();
    int desired = desired(state, active.size());
    List<Pod> surplus =
        state.isSuspended() ? active : surplus(state, active, active.size() - desired);
    if (!surplus.isEmpty()) {
      return new Delete(surplus.stream().limit(MAX_CHANGES).toList());
    }
    int awaited = state.replacesOnlyEndedPods() ? state.terminating().size() : 0;
    int missing = Math.min(desired - active.size() - awaited, MAX_CHANGES);
    if (missing <= 0) {
      return new Keep();
    }
    if (state.spec().backoffLimitPerIndex().isPresent()) {
      return createDue(missingIndexes(state, missing), retried, now);
    }
    Duration delay = backoff.remaining(now);
    if (delay.isPositive()) {
      return new Wait(delay);
    }
    return new Create(
        state.isIndexed()
            ? missingIndexes(state, missing).stream().map(Optional::of).toList()
            : Collections.nCopies(missing, Optional.empty()));
  }

  private static int desired(JobState state, int active) {
    if (state.isSuspended()) {
      return 0;
    }
    int parallelism = state.spec().parallelism().orElse(0);
    int succeeded = state.succeeded();
    return state
        .spec()
        .completions()
        .map(completions -> Math.clamp((long) completions - succeeded, 0, parallelism))
        .orElse(succeeded > 0 ? active : parallelism);
  }

  /// Returns the pods to delete: those without a valid index, all but one of those with the same
  /// index, and more if these are fewer than `count`.
  private static List<Pod> surplus(JobState state, List<Pod> active, int count) {
    List<Pod> ordered = active.stream().sorted(RemovalOrder.OF_PODS).toList();
    if (!state.isIndexed()) {
      return ordered.subList(0, Math.max(0, count));
    }
    List<Pod> surplus = new ArrayList<>();
    Map<Integer, Pod> kept = new LinkedHashMap<>();
    for (Pod pod : ordered) {
      Optional<Integer> index = state.index(pod);
      if (index.isEmpty()) {
        surplus.add(pod);
      } else {
        Optional.ofNullable(kept.remove(index.get())).ifPresent(surplus::add);
        kept.put(index.get(), pod);
      }
    }
    int more = Math.max(0, count - surplus.size());
    return Stream.concat(surplus.stream(), kept.values().stream().limit(more)).toList();
  }

  private static List<Integer> missingIndexes(JobState state, int count) {
    List<Pod> present = new ArrayList<>(state.active());
    if (state.replacesOnlyEndedPods()) {
      present.addAll(state.terminating());
    }
    return state
        .succeededIndexes()
        .with(state.failedIndexes())
        .with(IndexRanges.of(present.stream().flatMap(pod -> state.index(pod).stream()).toList()))
        .missing(count, state.completions());
  }

  private static PodPlan createDue(List<Integer> indexes, RetriedIndexes retried, Instant now) {
    List<Integer> due = retried.due(indexes, now);
    if (due.isEmpty()) {
      return indexes.stream()
          .map(index -> retried.remaining(index, now))
          .min(Duration::compareTo)
          .<PodPlan>map(Wait::new)
          .orElseGet(Keep::new);
    }
    return new Create(due.stream().map(Optional::of).toList());
  }
}
