package io.binnacle.controllers.cronjob;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the finished Jobs of a CronJob that exceed its history limits.
final class JobHistory {
  static final String COMPLETE = "Complete";
  static final String FAILED = "Failed";

  private static final Comparator<ObjectValue> BY_START =
      Comparator.comparing(JobHistory::startTime).thenComparing(ObjectMeta::name);

  private JobHistory() {}

  private static Instant startTime(ObjectValue job) {
    return Timestamps.parse(job.text("status", "startTime")).orElse(Instant.MAX);
  }

  /// Returns the type of the condition by which a Job has finished: `Complete` or `Failed`; empty
  /// if it is running.
  static Optional<String> finishedCondition(ObjectValue job) {
    return Stream.of(COMPLETE, FAILED).filter(type -> Conditions.isTrue(job, type)).findFirst();
  }

  /// Returns the oldest finished Jobs, as many as exceed the limits of the CronJob.
  static List<ObjectValue> surplus(ObjectValue cronJob, List<ObjectValue> all) {
    List<ObjectValue> jobs = all.stream().filter(job -> !ObjectMeta.isBeingDeleted(job)).toList();
    return Stream.concat(
            surplus(jobs, COMPLETE, cronJob.integer("spec", "successfulJobsHistoryLimit")),
            surplus(jobs, FAILED, cronJob.integer("spec", "failedJobsHistoryLimit")))
        .toList();
  }

  private static Stream<ObjectValue> surplus(
      List<ObjectValue> jobs, String condition, Optional<Long> limit) {
    List<ObjectValue> ended =
        jobs.stream()
            .filter(job -> finishedCondition(job).equals(Optional.of(condition)))
            .sorted(BY_START)
            .toList();
    return ended.stream().limit(Math.max(0, ended.size() - limit.orElse((long) ended.size())));
  }
}
