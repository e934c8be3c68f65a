package io.binnacle.controllers.cronjob;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.apimachinery.cron.Schedule;
import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.CronJobStatus;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One reconciliation of a CronJob. Confined to its thread.
final class CronJobReconciliation {
  /// From this number of missed times on, an Event warns of a wrong clock.
  private static final int MAX_MISSED_TIMES = 100;

  private final CronJob cronJob;
  private final TypedClient client;
  private CronJobStatus status;

  CronJobReconciliation(CronJob cronJob, TypedClient client) {
    this.cronJob = cronJob.withTypeMeta();
    this.client = client;
    this.status = cronJob.status();
  }

  /// Deletes old Jobs, and removes Jobs that have ended or disappeared from the status.
  ///
  /// @param ownedJobs the Jobs of the CronJob
  void updateJobs(List<Job> ownedJobs, TypedInformer<Job> jobs) throws SpiException {
    for (Job job : JobHistory.surplus(cronJob, ownedJobs)) {
      delete(referenceTo(job));
    }
    status = status.withLastSuccessfulTime(JobHistory.lastSuccess(cronJob, ownedJobs));
    for (Job job : ownedJobs) {
      String uid = job.uid();
      boolean isActive = status.active().anyMatch(reference -> reference.uid().equals(uid));
      Optional<String> finished = JobHistory.finishedCondition(job);
      if (finished.isEmpty() && !isActive) {
        recordWarning(
            "UnexpectedJob",
            "Saw a job that the controller did not create or forgot: " + job.name());
      } else if (finished.isPresent() && isActive) {
        removeActive(uid);
        recordNormal(
            "SawCompletedJob",
            "Saw completed job: %s, condition: %s".formatted(job.name(), finished.get()));
      }
    }
    for (ObjectReference reference : status.active()) {
      ObjectKey key = keyOf(reference);
      // The informer may not have received a Job yet that a previous controller has created.
      if (jobs.get(key).isEmpty() && client.fetch(Job.TYPE, key).isEmpty()) {
        removeActive(reference.uid());
        recordNormal("MissingJob", "Active job went missing: " + reference.name());
      }
    }
  }

  private static ObjectKey keyOf(ObjectReference reference) {
    return new ObjectKey(reference.namespace(), reference.name());
  }

  private static ObjectReference referenceTo(Job job) {
    return new ObjectReference()
        .withKind("Job")
        .withApiVersion("batch/v1")
        .withNamespace(job.namespace())
        .withName(job.name())
        .withUid(job.uid())
        .withResourceVersion(job.metadata().resourceVersion());
  }

  private void addActive(Job job, Instant time) {
    status = status.withActive(status.active().plus(referenceTo(job))).withLastScheduleTime(time);
  }

  private void removeActive(String uid) {
    status = status.withActive(status.active().filter(reference -> !reference.uid().equals(uid)));
  }

  /// @return why the Job could not be deleted; empty if it was
  private Optional<SpiException> delete(ObjectReference job) {
    DeleteOptions options =
        new DeleteOptions()
            .withPreconditions(preconditions -> preconditions.withUid(job.uid()))
            .withPropagationPolicy("Background");
    try {
      // The typed client would not report a missing Job.
      client.untyped().delete(Job.TYPE.resource(), keyOf(job), options.json());
    } catch (ApiFailure e) {
      recordWarning("FailedDelete", "Deleted job: " + e.getMessage());
      return Optional.of(e);
    }
    removeActive(job.uid());
    recordNormal("SuccessfulDelete", "Deleted job " + job.name());
    return Optional.empty();
  }

  /// Whether the CronJob may start Jobs: it is neither deleted nor suspended, and its time zone is
  /// known.
  boolean mayStart() {
    Optional<String> zone = cronJob.spec().timeZone();
    if (cronJob.isBeingDeleted()) {
      return false;
    }
    if (zone.isPresent() && TimeZones.find(zone.get()).isEmpty()) {
      recordWarning(
          "UnknownTimeZone",
          "invalid timeZone: \"%s\": unknown time zone %s".formatted(zone.get(), zone.get()));
      return false;
    }
    return !cronJob.spec().suspend().orElse(false);
  }

  void reportUnparseableSchedule(ParseException failure) {
    recordWarning(
        "UnparseableSchedule",
        "unparseable schedule: \"%s\" : %s".formatted(scheduleText(), failure.getMessage()));
  }

  private String scheduleText() {
    return cronJob.spec().schedule();
  }

  /// Creates a Job for the latest scheduled time that has passed, unless that Job exists.
  ///
  /// @param last the scheduled time of the last Job
  void startIfDue(Schedule schedule, Instant last, Instant now) throws SpiException {
    if (scheduleText().contains("TZ")) {
      recordWarning(
          "UnsupportedSchedule",
          ("CRON_TZ or TZ used in schedule \"%s\" is not officially supported, see"
                  + " https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more"
                  + " details")
              .formatted(scheduleText()));
    }
    // A longer deadline has no effect, and could exceed the range of `Instant`.
    Optional<Long> deadline =
        cronJob.spec().startingDeadlineSeconds().filter(seconds -> seconds <= Integer.MAX_VALUE);
    Instant since =
        deadline.map(now::minusSeconds).filter(earliest -> earliest.isAfter(last)).orElse(last);
    if (schedule.next(since).isEmpty()) {
      // Upstream's words for a day that does not exist, such as 31 February.
      recordWarning(
          "InvalidSchedule",
          "invalid schedule: %s : time difference between two schedules is less than 1 second"
              .formatted(scheduleText()));
      return;
    }
    Optional<Instant> due = schedule.latest(searchStart(schedule, since, now), now);
    if (due.isEmpty()) {
      return;
    }
    if (hasManyBefore(due.get(), schedule, since)) {
      recordWarning(
          "TooManyMissedTimes",
          "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check"
              + " clock skew");
    }
    start(new ScheduledJob(cronJob, due.get()));
  }

  /// Returns the time after which a missed run is still found. Kubernetes assumes that all runs are
  /// as far apart as the first two that it missed, and looks back only one to two such intervals.
  /// With an irregular schedule, it can therefore find none.
  private static Instant searchStart(Schedule schedule, Instant since, Instant now) {
    Optional<Instant> first = schedule.next(since);
    Optional<Instant> second = first.flatMap(schedule::next).filter(time -> !time.isAfter(now));
    if (first.isEmpty() || second.isEmpty()) {
      return since;
    }
    Duration interval = Duration.between(first.get(), second.get());
    return second
        .get()
        .plus(interval.multipliedBy(Duration.between(second.get(), now).dividedBy(interval) - 1));
  }

  /// Estimates the number of missed times from the distance between the first two.
  private static boolean hasManyBefore(Instant due, Schedule schedule, Instant since) {
    return schedule
        .next(since)
        .flatMap(
            first ->
                schedule
                    .next(first)
                    .map(second -> Duration.between(first, second).multipliedBy(MAX_MISSED_TIMES))
                    .map(limit -> first.plus(limit).compareTo(due) <= 0))
        .orElse(false);
  }

  private void start(ScheduledJob job) throws SpiException {
    boolean isStarted = status.active().anyMatch(reference -> reference.name().equals(job.name()));
    String policy = cronJob.spec().concurrencyPolicy();
    if (isStarted) {
      return;
    }
    if (policy.equals("Forbid") && !status.active().isEmpty()) {
      recordNormal(
          "JobAlreadyActive",
          "Not starting job because prior execution is running and concurrency policy is Forbid");
      return;
    }
    if (policy.equals("Replace")) {
      deleteActive();
    }
    create(job);
  }

  private void deleteActive() throws SpiException {
    for (ObjectReference reference : status.active()) {
      Optional<SpiException> failure = delete(reference);
      if (failure.isPresent()) {
        throw failure.get();
      }
    }
  }

  private void create(ScheduledJob job) throws SpiException {
    try {
      Job created = client.create(cronJob.namespace(), job.toJob());
      recordNormal("SuccessfulCreate", "Created job " + job.name());
      addActive(created, job.time());
    } catch (ApiFailure e) {
      if (e.status().reason().equals("AlreadyExists")) {
        adoptIfOwn(job);
      } else if (!NAMESPACE_TERMINATING.matches(e)) {
        recordWarning("FailedCreate", "Error creating job: " + e.getMessage());
        throw e;
      }
    }
  }

  /// Adds an existing Job to the status if it is the expected one: a controller may have stopped
  /// after it created the Job, before it wrote the status.
  private void adoptIfOwn(ScheduledJob job) throws SpiException {
    client
        .fetch(Job.TYPE, new ObjectKey(cronJob.namespace(), job.name()))
        .filter(existing -> existing.isControlledBy(cronJob))
        .ifPresent(existing -> addActive(existing, job.time()));
  }

  /// Writes the status if it has changed.
  void writeStatus() throws SpiException {
    if (!status.equals(cronJob.status())) {
      client.updateStatus(cronJob.withStatus(status));
    }
  }

  private void recordNormal(String reason, String message) {
    client.recordEvent(cronJob, EventType.NORMAL, reason, message);
  }

  private void recordWarning(String reason, String message) {
    client.recordEvent(cronJob, EventType.WARNING, reason, message);
  }
}
