package io.binnacle.controllers.job;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether a Job has succeeded or failed. The first rule that applies determines the
/// outcome.
record OutcomeRules(JobState state, Instant now) {

  Optional<JobOutcome> decide() {
    return JobOutcome.announced(state.job())
        .or(this::byPodFailurePolicy)
        .or(this::byBackoffLimit)
        .or(this::byDeadline)
        .or(this::byFailedIndexes)
        .or(this::bySuccessPolicy);
  }

  private Optional<JobOutcome> byPodFailurePolicy() {
    PodFailurePolicy policy = state.failurePolicy();
    return state.pods().stream()
        .filter(state::hasFailed)
        .map(policy::decide)
        .filter(decision -> decision.action() == PodFailurePolicy.Action.FAIL_JOB)
        .findFirst()
        .map(decision -> JobOutcome.failure("PodFailurePolicy", decision.message()));
  }

  private Optional<JobOutcome> byBackoffLimit() {
    int limit = state.spec().backoffLimit().orElse(0);
    boolean restartsContainers = state.spec().template().spec().restartPolicy().equals("OnFailure");
    boolean isExceeded =
        state.failed() > limit || (restartsContainers && restarts() >= Math.max(1, limit));
    return isExceeded
        ? Optional.of(
            JobOutcome.failure(
                "BackoffLimitExceeded", "Job has reached the specified backoff limit"))
        : Optional.empty();
  }

  /// Returns how often containers of running pods have been restarted.
  private int restarts() {
    return state.pods().stream()
        .map(Pod::status)
        .filter(status -> status.phase().equals("Running") || status.phase().equals("Pending"))
        .flatMap(status -> Stream.of(status.initContainerStatuses(), status.containerStatuses()))
        .flatMap(List::stream)
        .mapToInt(ContainerStatus::restartCount)
        .sum();
  }

  private Optional<JobOutcome> byDeadline() {
    return timeToDeadline()
        .filter(remaining -> !remaining.isPositive())
        .map(
            _ ->
                JobOutcome.failure(
                    "DeadlineExceeded", "Job was active longer than specified deadline"));
  }

  /// Returns how long the Job may still run; empty if that is not limited.
  Optional<Duration> timeToDeadline() {
    // A Job that is being resumed can still have the start time from before its suspension.
    boolean isResuming = Conditions.isTrue(state.job(), JobConditions.SUSPENDED);
    Optional<Instant> start =
        state
            .job()
            .status()
            .startTime()
            .filter(_ -> !state.isSuspended())
            .map(time -> isResuming ? now : time);
    return state
        .spec()
        .activeDeadlineSeconds()
        // A longer deadline has no effect, and could exceed the range of `Instant`.
        .filter(seconds -> seconds <= Integer.MAX_VALUE)
        .flatMap(seconds -> start.map(time -> Duration.between(now, time.plusSeconds(seconds))));
  }

  private Optional<JobOutcome> byFailedIndexes() {
    int failed = state.failedIndexes().size();
    if (failed == 0) {
      return Optional.empty();
    }
    if (state.spec().maxFailedIndexes().filter(limit -> failed > limit).isPresent()) {
      return Optional.of(
          JobOutcome.failure(
              "MaxFailedIndexesExceeded",
              "Job has exceeded the specified maximal number of failed indexes"));
    }
    return failed + state.succeededIndexes().size() >= state.completions()
        ? Optional.of(JobOutcome.failure("FailedIndexes", "Job has failed indexes"))
        : Optional.empty();
  }

  private Optional<JobOutcome> bySuccessPolicy() {
    return new SuccessPolicy(state.spec().successPolicy().rules())
        .firstMet(state.succeededIndexes(), state.completions())
        .map(rule -> JobOutcome.success("SuccessPolicy", "Matched rules at index " + rule));
  }

  /// Decides whether enough pods have succeeded.
  ///
  /// @param active how many pods still run or will run
  Optional<JobOutcome> byCompletions(int active) {
    return active == 0 && state.succeeded() >= state.spec().completions().orElse(1)
        ? Optional.of(
            JobOutcome.success("CompletionsReached", "Reached expected number of succeeded pods"))
        : Optional.empty();
  }
}
