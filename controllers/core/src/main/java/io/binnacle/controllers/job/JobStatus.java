package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads and changes the `status` of a Job.
///
/// @param job the whole Job
record JobStatus(ObjectValue job) {
  static final String SUSPENDED = "Suspended";
  private static final String STATUS = "status";
  private static final String UNCOUNTED = "uncountedTerminatedPods";

  /// The counters in the status. The lists in `uncountedTerminatedPods` have the same names.
  static final String SUCCEEDED = "succeeded";

  static final String FAILED = "failed";

  /// Whether the Job has the condition `Complete` or `Failed`.
  static boolean hasEnded(ObjectValue job) {
    return Conditions.isTrue(job, JobOutcome.COMPLETE) || Conditions.isTrue(job, JobOutcome.FAILED);
  }

  int number(String field) {
    return FieldValues.number(job, STATUS, field);
  }

  Optional<Instant> startTime() {
    return Timestamps.parse(job.text(STATUS, "startTime"));
  }

  JobStatus with(String field, Value value) {
    return new JobStatus(job.withAt(value, STATUS, field));
  }

  JobStatus without(String field) {
    return new JobStatus(job.withoutAt(STATUS, field));
  }

  /// Sets a number; upstream leaves out those that are 0.
  JobStatus withNumber(String field, int number) {
    return number == 0 ? without(field) : with(field, Value.of(number));
  }

  JobStatus withTime(String field, Instant time) {
    return with(field, Value.of(Timestamps.seconds(time)));
  }

  /// Returns the uids of pods that have ended but are not in a counter yet.
  List<String> uncounted(String counter) {
    return job.texts(STATUS, UNCOUNTED, counter);
  }

  JobStatus withUncounted(String counter, List<String> uids) {
    return new JobStatus(
        uids.isEmpty()
            ? job.withoutAt(STATUS, UNCOUNTED, counter)
            : job.withAt(new ListValue(FieldValues.listOf(uids)), STATUS, UNCOUNTED, counter));
  }

  /// Moves the uncounted pods that no longer have the finalizer to the counters.
  ///
  /// @param tracked the uids of the pods that still have it
  JobStatus count(Set<String> tracked) {
    return count(SUCCEEDED, tracked).count(FAILED, tracked);
  }

  private JobStatus count(String counter, Set<String> tracked) {
    List<String> before = uncounted(counter);
    List<String> remaining = before.stream().filter(tracked::contains).toList();
    return remaining.size() == before.size()
        ? this
        : withUncounted(counter, remaining)
            .withNumber(counter, number(counter) + before.size() - remaining.size());
  }

  /// Sets a condition. One that has never been true is not set to false.
  JobStatus withCondition(String type, boolean isTrue, String reason, String message, Instant now) {
    Value text = Value.of(isTrue ? "True" : "False");
    Optional<ObjectValue> before = Conditions.find(job, type);
    boolean isSame =
        before.isPresent()
            ? before.get().get("status").equals(Optional.of(text))
                && before.get().hasTextAt(reason, "reason")
                && before.get().hasTextAt(message, "message")
            : !isTrue;
    if (isSame) {
      return this;
    }
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", type)
            .put("status", text)
            .put("lastProbeTime", Timestamps.seconds(now))
            .put("lastTransitionTime", Timestamps.seconds(now))
            .put("reason", reason)
            .put("message", message)
            .build();
    List<Value> conditions = new ArrayList<>(job.items(STATUS, "conditions"));
    if (before.isPresent()) {
      conditions.set(conditions.indexOf(before.get()), condition);
    } else {
      conditions.add(condition);
    }
    return with("conditions", new ListValue(conditions));
  }
}
