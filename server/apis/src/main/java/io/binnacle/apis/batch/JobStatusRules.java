package io.binnacle.apis.batch;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the status of a Job that a controller writes, as `ValidateJobStatusUpdate` does. Most
/// rules apply only to changed fields.
final class JobStatusRules {
  private static final String COMPLETE = "Complete";
  private static final String FAILED = "Failed";
  private static final String FAILURE_TARGET = "FailureTarget";
  private static final String SUCCESS_CRITERIA_MET = "SuccessCriteriaMet";

  private final ValidatedField status;
  private final ValidatedField spec;
  private final ValidatedField old;

  private JobStatusRules(ValidatedField job, ValidatedField old) {
    this.status = job.field("status");
    this.spec = job.field("spec");
    this.old = old.field("status");
  }

  static void check(ValidatedField job, ValidatedField old) {
    JobStatusRules rules = new JobStatusRules(job, old);
    rules.checkCounts();
    rules.checkConditions();
    rules.checkFinishedJob();
    rules.checkIndexes();
    rules.checkReadyAndTerminating();
    rules.checkSuccessCriteria();
    rules.checkTransitions();
  }

  static boolean isConditionTrue(ValidatedField status, String condition) {
    return status.field("conditions").items().stream()
        .anyMatch(c -> c.field("type").is(condition) && c.field("status").is("True"));
  }

  private boolean isConditionTrue(String condition) {
    return isConditionTrue(status, condition);
  }

  private boolean hasConditionChanged(String condition) {
    return isConditionTrue(condition) != isConditionTrue(old, condition);
  }

  private boolean hasChanged(String name) {
    return !status.field(name).value().equals(old.field(name).value());
  }

  private long number(String name) {
    return status.field(name).integer().orElse(0);
  }

  private boolean isFinished() {
    return isConditionTrue(COMPLETE) || isConditionTrue(FAILED);
  }

  private boolean hasFinishedStateChanged() {
    return isFinished() != (isConditionTrue(old, COMPLETE) || isConditionTrue(old, FAILED));
  }

  private void reportInvalidConditions(String detail) {
    JobSpecRules.reportInvalidWithoutValue(status.field("conditions"), detail);
  }

  private void checkCounts() {
    for (String name : List.of("active", "succeeded", "failed", "ready", "terminating")) {
      status.field(name).requireNotNegative();
    }
    Set<String> seen = new HashSet<>();
    for (String list : List.of("succeeded", "failed")) {
      for (ValidatedField uid : status.field("uncountedTerminatedPods", list).items()) {
        if (uid.isEmpty()) {
          uid.reportInvalid("must not be empty");
        } else if (!seen.add(uid.text())) {
          uid.report(FieldError.duplicate(uid.path(), uid.jsonText()));
        }
      }
    }
  }

  private void checkConditions() {
    if ((hasConditionChanged(COMPLETE) || hasConditionChanged(FAILED))
        && isConditionTrue(COMPLETE)
        && isConditionTrue(FAILED)) {
      reportInvalidConditions("cannot set Complete=True and Failed=true conditions");
    }
    if ((hasConditionChanged(COMPLETE) || hasConditionChanged(FAILURE_TARGET))
        && isConditionTrue(COMPLETE)
        && isConditionTrue(FAILURE_TARGET)) {
      reportInvalidConditions("cannot set Complete=True and FailureTarget=true conditions");
    }
    ValidatedField completion = status.field("completionTime");
    if (hasConditionChanged(COMPLETE) || hasChanged("completionTime")) {
      if (completion.isPresent() && !isConditionTrue(COMPLETE)) {
        completion.reportInvalid(
            "cannot set completionTime when there is no Complete=True condition");
      }
      if (!completion.isPresent() && isConditionTrue(COMPLETE)) {
        completion.reportRequired("completionTime is required for Complete jobs");
      }
    }
    ValidatedField start = status.field("startTime");
    if ((hasChanged("startTime") || hasChanged("completionTime"))
        && start.isPresent()
        && completion.isPresent()
        && completion.text().compareTo(start.text()) < 0) {
      completion.reportInvalid("must be equal to or after `startTime`");
    }
    if ((hasConditionChanged(FAILED) || hasChanged("failedIndexes"))
        && isConditionTrue(FAILED)
        && !isConditionTrue(FAILURE_TARGET)) {
      reportInvalidConditions(
          "cannot set Failed=True condition without the FailureTarget=true condition");
    }
    if ((hasConditionChanged(COMPLETE) || hasConditionChanged(SUCCESS_CRITERIA_MET))
        && isConditionTrue(COMPLETE)
        && !isConditionTrue(SUCCESS_CRITERIA_MET)) {
      reportInvalidConditions(
          "cannot set Complete=True condition without the SuccessCriteriaMet=true condition");
    }
  }

  private void checkFinishedJob() {
    if ((hasFinishedStateChanged() || hasChanged("active"))
        && number("active") > 0
        && isFinished()) {
      status.field("active").reportInvalid("active>0 is invalid for finished job");
    }
    boolean nothingToDo =
        spec.field("suspend").isTrue() && spec.field("completions").integer().orElse(-1) == 0;
    if ((hasFinishedStateChanged() || hasChanged("startTime"))
        && !nothingToDo
        && isFinished()
        && !status.field("startTime").isPresent()) {
      status.field("startTime").reportRequired("startTime is required for finished job");
    }
    ValidatedField uncounted = status.field("uncountedTerminatedPods");
    if ((hasFinishedStateChanged() || hasChanged("uncountedTerminatedPods"))
        && isFinished()
        && uncounted.field("failed").size() + uncounted.field("succeeded").size() > 0) {
      uncounted.reportInvalid(
          "must be empty for finished job", GoStruct.UNCOUNTED_TERMINATED_PODS.toJson(uncounted));
    }
  }

  private void checkIndexes() {
    ValidatedField completed = status.field("completedIndexes");
    ValidatedField failed = status.field("failedIndexes");
    boolean bounded = spec.field("completions").isPresent();
    if (bounded && hasChanged("completedIndexes")) {
      checkFormat(completed, "completedIndexes");
    }
    boolean perIndex = spec.field("backoffLimitPerIndex").isPresent();
    if (bounded && perIndex && failed.isPresent() && hasChanged("failedIndexes")) {
      checkFormat(failed, "failedIndexes");
    }
    if (hasChanged("completedIndexes")
        && !completed.isEmpty()
        && !spec.field("completionMode").is("Indexed")) {
      completed.reportInvalid(
          "cannot set non-empty completedIndexes when non-indexed completion mode");
    }
    if (hasChanged("failedIndexes") && !perIndex && failed.isPresent()) {
      failed.reportInvalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null");
    }
    if ((hasChanged("failedIndexes") || hasChanged("completedIndexes"))
        && bounded
        && failed.isPresent()) {
      checkOverlap(completed, failed);
    }
  }

  private long completions() {
    return spec.field("completions").integer().orElse(0);
  }

  private void checkFormat(ValidatedField indexes, String name) {
    try {
      CompletionIndexes.parse(indexes.text(), completions());
    } catch (CompletionIndexes.Malformed malformed) {
      indexes.reportInvalidString("error parsing " + name + ": " + malformed.message());
    }
  }

  private void checkOverlap(ValidatedField completed, ValidatedField failed) {
    try {
      long shared =
          CompletionIndexes.parse(completed.text(), completions())
              .firstShared(CompletionIndexes.parse(failed.text(), completions()));
      if (shared >= 0) {
        failed.reportInvalid("failedIndexes and completedIndexes overlap at index: " + shared);
      }
    } catch (CompletionIndexes.Malformed _) {
      // Reported already.
    }
  }

  private void checkReadyAndTerminating() {
    if ((hasFinishedStateChanged() || hasChanged("terminating"))
        && number("terminating") > 0
        && isFinished()) {
      status.field("terminating").reportInvalid("terminating>0 is invalid for finished job");
    }
    if ((hasChanged("ready") || hasChanged("active"))
        && status.field("ready").isPresent()
        && number("ready") > number("active")) {
      status.field("ready").reportInvalid("cannot set more ready pods than active");
    }
  }

  private void checkSuccessCriteria() {
    if (isConditionTrue(SUCCESS_CRITERIA_MET) && isConditionTrue(FAILED)) {
      reportInvalidConditions("cannot set SuccessCriteriaMet=True and Failed=true conditions");
    }
    if (isConditionTrue(SUCCESS_CRITERIA_MET) && isConditionTrue(FAILURE_TARGET)) {
      reportInvalidConditions(
          "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions");
    }
    if (spec.field("successPolicy").isPresent()
        && !isConditionTrue(SUCCESS_CRITERIA_MET)
        && isConditionTrue(COMPLETE)) {
      reportInvalidConditions(
          "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True");
    }
  }

  private void checkTransitions() {
    for (String condition : List.of(FAILED, COMPLETE, FAILURE_TARGET)) {
      if (isConditionTrue(old, condition) && !isConditionTrue(condition)) {
        reportInvalidConditions("cannot disable the terminal " + condition + "=True condition");
      }
    }
    forbidDecrease("failed");
    boolean isElastic =
        spec.field("completionMode").is("Indexed")
            && spec.field("completions").value().equals(spec.field("parallelism").value());
    if (!isElastic) {
      forbidDecrease("succeeded");
    }
    ValidatedField completion = status.field("completionTime");
    if (completion.isPresent()
        && old.field("completionTime").isPresent()
        && hasChanged("completionTime")) {
      completion.reportInvalid("field is immutable");
    }
    ValidatedField start = status.field("startTime");
    if (old.field("startTime").isPresent()
        && hasChanged("startTime")
        && !isResuming()
        && !spec.field("suspend").isTrue()) {
      if (start.has(VersionChange.JOB_START_TIME_IMMUTABLE)) {
        start.reportInvalid("field is immutable for unsuspended job once set");
      } else {
        start.reportRequired("startTime cannot be removed for unsuspended job");
      }
    }
    if (isConditionTrue(old, SUCCESS_CRITERIA_MET) && !isConditionTrue(SUCCESS_CRITERIA_MET)) {
      reportInvalidConditions("cannot disable the SuccessCriteriaMet=True condition");
    }
    if (isConditionTrue(old, COMPLETE)
        && !isConditionTrue(old, SUCCESS_CRITERIA_MET)
        && isConditionTrue(SUCCESS_CRITERIA_MET)) {
      reportInvalidConditions(
          "cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions");
    }
  }

  private void forbidDecrease(String counter) {
    long least = old.field(counter).integer().orElse(0);
    status
        .field(counter)
        .orZero()
        .requireAtLeast(least, "cannot decrease the " + counter + " counter");
  }

  private boolean isResuming() {
    return isConditionTrue(old, "Suspended")
        && status.field("conditions").items().stream()
            .anyMatch(c -> c.field("type").is("Suspended") && c.field("status").is("False"));
  }
}
