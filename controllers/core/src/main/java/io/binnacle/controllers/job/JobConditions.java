package io.binnacle.controllers.job;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.ListView;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.batch.v1.JobCondition;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.List;

/// Reads and sets the conditions of Jobs, which have a `lastProbeTime` in addition to the usual
/// fields.
final class JobConditions {
  static final String COMPLETE = "Complete";
  static final String FAILED = "Failed";
  static final String SUSPENDED = "Suspended";

  private JobConditions() {}

  static boolean hasEnded(Job job) {
    return Conditions.isTrue(job, COMPLETE) || Conditions.isTrue(job, FAILED);
  }

  /// Sets a condition. One that has never been true is not set to false.
  static Job with(Job job, Condition condition, Instant now) {
    boolean isNew = Conditions.find(job, condition.type()).isEmpty();
    if (isNew ? !condition.status().equals(Conditions.TRUE) : Conditions.has(job, condition)) {
      return job;
    }
    JobCondition dated =
        JobCondition.of(condition.json()).withLastProbeTime(now).withLastTransitionTime(now);
    ListView<JobCondition> all = job.status().conditions();
    List<JobCondition> changed =
        isNew ? all.plus(dated) : all.map(old -> old.type().equals(dated.type()) ? dated : old);
    return job.withStatus(status -> status.withConditions(changed));
  }
}
