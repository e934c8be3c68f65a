package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.Schedule;
import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// Creates Jobs by the schedules of CronJobs, and deletes old Jobs.
public final class CronJobController extends QueueingController {

  /// Added to delays, so that a reconciliation never runs just before a Job is due.
  private static final Duration MARGIN = Duration.ofMillis(100);

  private static final Indexer<Job> CONTROLLER_NAME =
      new Indexer<>(
          Job.TYPE,
          job ->
              job
                  .controllerRef()
                  .map(owner -> new ObjectKey(job.namespace(), owner.name()).toString())
                  .stream()
                  .toList());

  private final TypedInformer<CronJob> cronJobs;
  private final TypedInformer<Job> jobs;
  private final TypedInformer.Index<Job> jobsByControllerName;
  private final boolean ownsByUid;
  private final Clock clock;
  private final ZoneId defaultZone;

  public CronJobController(CronJobSettings settings, PluginContext context) {
    this.defaultZone = settings.zone();
    this.cronJobs = TypedInformer.of(context, CronJob.TYPE);
    this.jobs = TypedInformer.of(context, Job.TYPE);
    this.jobsByControllerName = jobs.index(CONTROLLER_NAME);
    this.ownsByUid = VersionChange.CRON_JOB_OWNS_BY_UID.isIn(context.kubernetesFeatures());
    this.clock = context.clock();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(CronJob.TYPE, this::keysOf),
        Triggers.of(Job.TYPE, CronJobController::cronJobOf));
  }

  private static List<ObjectKey> cronJobOf(Job job) {
    return job
        .controllerRef()
        .filter(owner -> owner.kind().equals("CronJob"))
        .map(owner -> new ObjectKey(job.namespace(), owner.name()))
        .stream()
        .toList();
  }

  private List<Job> jobsOf(CronJob cronJob) {
    return jobsByControllerName.get(cronJob.key().toString()).stream()
        .filter(job -> !ownsByUid || job.isControlledBy(cronJob))
        .toList();
  }

  /// A new schedule starts no Job for times in the past.
  private List<ObjectKey> keysOf(Optional<CronJob> before, Optional<CronJob> after) {
    if (before.isPresent() && after.isPresent() && hasScheduleChanged(before.get(), after.get())) {
      Instant now = clock.instant();
      schedule(after.get())
          .flatMap(schedule -> delayToNext(after.get(), schedule, now))
          .ifPresent(delay -> queue.addAfter(after.get().key(), delay));
      return List.of();
    }
    return after.or(() -> before).map(CronJob::key).stream().toList();
  }

  private static boolean hasScheduleChanged(CronJob before, CronJob after) {
    return !before.spec().schedule().equals(after.spec().schedule())
        || !before.spec().timeZone().equals(after.spec().timeZone());
  }

  private Optional<Schedule> schedule(CronJob cronJob) {
    try {
      return Optional.of(parseSchedule(cronJob));
    } catch (ParseException malformed) {
      return Optional.empty();
    }
  }

  private Schedule parseSchedule(CronJob cronJob) throws ParseException {
    ZoneId zone = cronJob.spec().timeZone().flatMap(TimeZones::find).orElse(defaultZone);
    return Schedule.parse(cronJob.spec().schedule(), zone);
  }

  /// Returns the last scheduled time for which a Job was created, or when the CronJob was created
  /// if there is none.
  private static Instant lastStart(CronJob cronJob, Instant now) {
    return cronJob
        .status()
        .lastScheduleTime()
        .or(cronJob.metadata()::creationTimestamp)
        .orElse(now);
  }

  private static Optional<Duration> delayToNext(CronJob cronJob, Schedule schedule, Instant now) {
    Instant last = lastStart(cronJob, now);
    return schedule
        .next(schedule.latest(last, now).orElse(last))
        .map(next -> Duration.between(now, next).plus(MARGIN));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<CronJob> found = cronJobs.get(key);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    CronJob cronJob = found.get();
    CronJobReconciliation reconciliation = new CronJobReconciliation(cronJob, client);
    reconciliation.updateJobs(jobsOf(cronJob), jobs);
    Instant now = clock.instant();
    Optional<Schedule> schedule = Optional.empty();
    try {
      if (reconciliation.mayStart()) {
        Schedule parsed = parseSchedule(cronJob);
        schedule = Optional.of(parsed);
        reconciliation.startIfDue(parsed, lastStart(cronJob, now), now);
      }
    } catch (ParseException e) {
      reconciliation.reportUnparseableSchedule(e);
    } finally {
      reconciliation.writeStatus();
    }
    return schedule
        .flatMap(parsed -> delayToNext(cronJob, parsed, now))
        .<Result>map(Result.Again::new)
        .orElseGet(Result.Done::new);
  }
}
