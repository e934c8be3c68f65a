package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.Schedule;
import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One reconciliation of a CronJob. Confined to its thread.
final class CronJobReconciliation {
  /// From this number of missed times on, an Event warns of a wrong clock.
  private static final int MAX_MISSED_TIMES = 100;

  private final ObjectValue cronJob;
  private final ControllerClient client;
  private CronJobStatus status;

  CronJobReconciliation(ObjectValue cronJob, ControllerClient client) {
    this.cronJob =
        cronJob
            .with("apiVersion", Value.of(CronJobController.KIND.apiVersion()))
            .with("kind", Value.of(CronJobController.KIND.kind()));
    this.client = client;
    this.status = CronJobStatus.of(cronJob);
  }

  /// Deletes old Jobs, and removes Jobs that have ended or disappeared from the status.
  ///
  /// @param ownedJobs the Jobs of the CronJob
  void updateJobs(List<ObjectValue> ownedJobs, Informer jobs) throws SpiException {
    for (ObjectValue job : JobHistory.surplus(cronJob, ownedJobs)) {
      var _ = delete(job);
    }
    status = status.withSuccesses(ownedJobs);
    for (ObjectValue job : ownedJobs) {
      String uid = ObjectMeta.uid(job);
      Optional<String> finished = JobHistory.finishedCondition(job);
      if (finished.isEmpty() && !status.isActive(uid)) {
        recordWarning(
            "UnexpectedJob",
            "Saw a job that the controller did not create or forgot: " + ObjectMeta.name(job));
      } else if (finished.isPresent() && status.isActive(uid)) {
        removeActive(uid);
        recordNormal(
            "SawCompletedJob",
            "Saw completed job: %s, condition: %s".formatted(ObjectMeta.name(job), finished.get()));
      }
    }
    for (ObjectValue reference : status.active()) {
      ObjectKey key = keyOf(reference);
      // The informer may not have received a Job yet that a previous controller has created.
      if (jobs.get(key).isEmpty() && client.fetch(CronJobController.JOBS, key, "").isEmpty()) {
        removeActive(reference.text("uid").orElse(""));
        recordNormal("MissingJob", "Active job went missing: " + reference.text("name").orElse(""));
      }
    }
  }

  private static ObjectKey keyOf(ObjectValue reference) {
    return new ObjectKey(reference.text("namespace").orElse(""), reference.text("name").orElse(""));
  }

  private void removeActive(String uid) {
    List<ObjectValue> remaining = new ArrayList<>(status.active());
    remaining.removeIf(reference -> reference.hasTextAt(uid, "uid"));
    status = status.withActive(remaining);
  }

  /// @return why the Job could not be deleted; empty if it was
  private Optional<SpiException> delete(ObjectValue job) {
    try {
      client.delete(
          CronJobController.JOBS,
          ObjectMeta.key(job),
          ObjectMeta.deleteOptions(job).with("propagationPolicy", Value.of("Background")));
    } catch (ApiFailure e) {
      recordWarning("FailedDelete", "Deleted job: " + e.getMessage());
      return Optional.of(e);
    }
    removeActive(ObjectMeta.uid(job));
    recordNormal("SuccessfulDelete", "Deleted job " + ObjectMeta.name(job));
    return Optional.empty();
  }

  /// Whether the CronJob may start Jobs: it is neither deleted nor suspended, and its time zone is
  /// known.
  boolean mayStart() {
    Optional<String> zone = cronJob.text("spec", "timeZone");
    if (ObjectMeta.isBeingDeleted(cronJob)) {
      return false;
    }
    if (zone.isPresent() && TimeZones.find(zone.get()).isEmpty()) {
      recordWarning(
          "UnknownTimeZone",
          "invalid timeZone: \"%s\": unknown time zone %s".formatted(zone.get(), zone.get()));
      return false;
    }
    return !cronJob.flag("spec", "suspend");
  }

  void reportUnparseableSchedule(ParseException failure) {
    recordWarning(
        "UnparseableSchedule",
        "unparseable schedule: \"%s\" : %s".formatted(scheduleText(), failure.getMessage()));
  }

  private String scheduleText() {
    return cronJob.text("spec", "schedule").orElse("");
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
        cronJob
            .integer("spec", "startingDeadlineSeconds")
            .filter(seconds -> seconds <= Integer.MAX_VALUE);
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
    Optional<Instant> due = schedule.latest(since, now);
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
    boolean isStarted =
        status.active().stream().anyMatch(reference -> reference.hasTextAt(job.name(), "name"));
    String policy = cronJob.text("spec", "concurrencyPolicy").orElse("");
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
    for (ObjectValue reference : status.active()) {
      Optional<SpiException> failure = delete(ObjectValue.of("metadata", reference));
      if (failure.isPresent()) {
        throw failure.get();
      }
    }
  }

  private void create(ScheduledJob job) throws SpiException {
    try {
      ObjectValue created =
          client.create(CronJobController.JOBS, ObjectMeta.namespace(cronJob), job.toValue());
      recordNormal("SuccessfulCreate", "Created job " + job.name());
      status = status.started(created, job.time());
    } catch (ApiFailure e) {
      if (e.status().reason().equals("AlreadyExists")) {
        adoptIfOwn(job);
      } else if (!ApiFailures.isNamespaceTerminating(e)) {
        recordWarning("FailedCreate", "Error creating job: " + e.getMessage());
        throw e;
      }
    }
  }

  /// Adds an existing Job to the status if it is the expected one: a controller may have stopped
  /// after it created the Job, before it wrote the status.
  private void adoptIfOwn(ScheduledJob job) throws SpiException {
    client
        .fetch(CronJobController.JOBS, new ObjectKey(ObjectMeta.namespace(cronJob), job.name()), "")
        .filter(
            existing ->
                OwnerReference.controllerOf(existing)
                    .filter(owner -> owner.uid().equals(ObjectMeta.uid(cronJob)))
                    .isPresent())
        .ifPresent(existing -> status = status.started(existing, job.time()));
  }

  /// Writes the status if it has changed.
  void writeStatus() throws SpiException {
    if (!status.equals(CronJobStatus.of(cronJob))) {
      var _ = client.update(CronJobController.CRON_JOBS, "status", status.applyTo(cronJob));
    }
  }

  private void recordNormal(String reason, String message) {
    client.recordEvent(cronJob, EventType.NORMAL, reason, message);
  }

  private void recordWarning(String reason, String message) {
    client.recordEvent(cronJob, EventType.WARNING, reason, message);
  }
}
