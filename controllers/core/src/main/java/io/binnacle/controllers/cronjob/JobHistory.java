package io.binnacle.controllers.cronjob;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Evaluates the finished Jobs of a CronJob.
final class JobHistory {
  private static final String COMPLETE = "Complete";
  private static final String FAILED = "Failed";

  private static final Comparator<Job> BY_START =
      Comparator.comparing(JobHistory::startTime).thenComparing(Job::name);

  private JobHistory() {}

  private static Instant startTime(Job job) {
    return job.status().startTime().orElse(Instant.MAX);
  }

  /// Returns the type of the condition by which a Job has finished: `Complete` or `Failed`; empty
  /// if it is running.
  static Optional<String> finishedCondition(Job job) {
    return Stream.of(COMPLETE, FAILED).filter(type -> Conditions.isTrue(job, type)).findFirst();
  }

  /// Returns when the last successful Job ended, even if it has been deleted.
  static Optional<Instant> lastSuccess(CronJob cronJob, List<Job> jobs) {
    Stream<Instant> ends =
        jobs.stream()
            .filter(job -> Conditions.isTrue(job, COMPLETE))
            .flatMap(job -> job.status().completionTime().stream());
    return Stream.concat(cronJob.status().lastSuccessfulTime().stream(), ends)
        .max(Instant::compareTo);
  }

  /// Returns the oldest finished Jobs, as many as exceed the limits of the CronJob.
  static List<Job> surplus(CronJob cronJob, List<Job> jobs) {
    return Stream.concat(
            surplus(jobs, COMPLETE, cronJob.spec().successfulJobsHistoryLimit()),
            surplus(jobs, FAILED, cronJob.spec().failedJobsHistoryLimit()))
        .toList();
  }

  private static Stream<Job> surplus(List<Job> jobs, String condition, Optional<Integer> limit) {
    List<Job> ended =
        jobs.stream()
            .filter(job -> finishedCondition(job).equals(Optional.of(condition)))
            .sorted(BY_START)
            .toList();
    return ended.stream().limit(Math.max(0, ended.size() - limit.orElse(ended.size())));
  }
}
