package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Optional;

/// The outcome of a Job. It is first announced by the condition `SuccessCriteriaMet` or
/// `FailureTarget`. The Job gets the condition `Complete` or `Failed` when all its pods have ended
/// and are counted.
record JobOutcome(boolean isSuccess, String reason, String message) {
  static final String COMPLETE = "Complete";
  static final String FAILED = "Failed";
  private static final String SUCCESS_CRITERIA_MET = "SuccessCriteriaMet";
  private static final String FAILURE_TARGET = "FailureTarget";

  static JobOutcome success(String reason, String message) {
    return new JobOutcome(/* isSuccess= */ true, reason, message);
  }

  static JobOutcome failure(String reason, String message) {
    return new JobOutcome(/* isSuccess= */ false, reason, message);
  }

  /// Returns the outcome that the status already announces.
  static Optional<JobOutcome> announced(ObjectValue job) {
    return announced(job, SUCCESS_CRITERIA_MET).or(() -> announced(job, FAILURE_TARGET));
  }

  private static Optional<JobOutcome> announced(ObjectValue job, String type) {
    return Conditions.find(job, type)
        .filter(condition -> condition.hasTextAt("True", "status"))
        .map(
            condition ->
                new JobOutcome(
                    type.equals(SUCCESS_CRITERIA_MET),
                    condition.text("reason").orElse(""),
                    condition.text("message").orElse("")));
  }

  /// Returns the status with the condition that announces the outcome.
  JobStatus announce(JobStatus status, Instant now) {
    return status.withCondition(
        isSuccess ? SUCCESS_CRITERIA_MET : FAILURE_TARGET,
        /* isTrue= */ true,
        reason,
        message,
        now);
  }

  /// Returns the status with the condition `Complete` or `Failed`.
  JobStatus conclude(JobStatus status, Instant now) {
    JobStatus ended =
        status.withCondition(
            isSuccess ? COMPLETE : FAILED, /* isTrue= */ true, reason, message, now);
    return isSuccess ? ended.withTime("completionTime", now) : ended;
  }
}
