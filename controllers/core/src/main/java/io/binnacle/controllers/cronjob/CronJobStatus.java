package io.binnacle.controllers.cronjob;

import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The `status` of a CronJob.
///
/// @param active references to its running Jobs
/// @param lastSchedule the time for which the last Job was created
/// @param lastSuccess when the last successful Job ended
record CronJobStatus(
    List<ObjectValue> active, Optional<Instant> lastSchedule, Optional<Instant> lastSuccess) {

  static CronJobStatus of(ObjectValue cronJob) {
    return new CronJobStatus(
        cronJob.objects("status", "active"),
        Timestamps.parse(cronJob.text("status", "lastScheduleTime")),
        Timestamps.parse(cronJob.text("status", "lastSuccessfulTime")));
  }

  boolean isActive(String uid) {
    return active.stream().anyMatch(job -> job.hasTextAt(uid, "uid"));
  }

  CronJobStatus withActive(List<ObjectValue> references) {
    return new CronJobStatus(references, lastSchedule, lastSuccess);
  }

  /// Returns the status after a Job has been created.
  CronJobStatus started(ObjectValue job, Instant time) {
    return new CronJobStatus(
        Stream.concat(active.stream(), Stream.of(ScheduledJob.referenceTo(job))).toList(),
        Optional.of(time),
        lastSuccess);
  }

  /// Returns the status with the time of the last success among some Jobs.
  CronJobStatus withSuccesses(List<ObjectValue> jobs) {
    Optional<Instant> last =
        Stream.concat(
                lastSuccess.stream(),
                jobs.stream()
                    .filter(
                        job ->
                            JobHistory.finishedCondition(job)
                                .equals(Optional.of(JobHistory.COMPLETE)))
                    .flatMap(
                        job -> Timestamps.parse(job.text("status", "completionTime")).stream()))
            .max(Instant::compareTo);
    return new CronJobStatus(active, lastSchedule, last);
  }

  /// Returns the CronJob with this status.
  ObjectValue applyTo(ObjectValue cronJob) {
    ObjectValue.Builder status = ObjectValue.builder();
    if (!active.isEmpty()) {
      status.put("active", new ListValue(List.copyOf(active)));
    }
    lastSchedule.ifPresent(
        time -> status.put("lastScheduleTime", Value.of(Timestamps.seconds(time))));
    lastSuccess.ifPresent(
        time -> status.put("lastSuccessfulTime", Value.of(Timestamps.seconds(time))));
    return cronJob.with("status", status.build());
  }
}
