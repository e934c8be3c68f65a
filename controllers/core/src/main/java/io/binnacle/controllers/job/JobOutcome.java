package io.binnacle.controllers.job;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.batch.v1.Job;
import java.time.Instant;
import java.util.Optional;

/// The outcome of a Job. It is first announced by the condition `SuccessCriteriaMet` or
/// `FailureTarget`. The Job gets the condition `Complete` or `Failed` when all its pods have ended
/// and are counted.
record JobOutcome(boolean isSuccess, String reason, String message) {

  private static final String SUCCESS_CRITERIA_MET = "SuccessCriteriaMet";
  private static final String FAILURE_TARGET = "FailureTarget";

  static JobOutcome success(String reason, String message) {
    return new JobOutcome(/* isSuccess= */ true, reason, message);
  }

  static JobOutcome failure(String reason, String message) {
    return new JobOutcome(/* isSuccess= */ false, reason, message);
  }

  /// Returns the outcome that the status already announces.
  static Optional<JobOutcome> announced(Job job) {
    return announced(job, SUCCESS_CRITERIA_MET).or(() -> announced(job, FAILURE_TARGET));
  }

  private static Optional<JobOutcome> announced(Job job, String type) {
    return Conditions.find(job, type)
        .filter(condition -> condition.status().equals(Conditions.TRUE))
        .map(
            found ->
                new JobOutcome(type.equals(SUCCESS_CRITERIA_MET), found.reason(), found.message()));
  }

  /// Returns the Job with the condition that announces the outcome.
  Job announce(Job job, Instant now) {
    return withCondition(job, isSuccess ? SUCCESS_CRITERIA_MET : FAILURE_TARGET, now);
  }

  /// Returns the Job with the condition `Complete` or `Failed`.
  Job conclude(Job job, Instant now) {
    Job ended = withCondition(job, isSuccess ? JobConditions.COMPLETE : JobConditions.FAILED, now);
    return isSuccess ? ended.withStatus(status -> status.withCompletionTime(now)) : ended;
  }

  private Job withCondition(Job job, String type, Instant now) {
    return JobConditions.with(job, Conditions.of(type, Conditions.TRUE, reason, message), now);
  }
}
