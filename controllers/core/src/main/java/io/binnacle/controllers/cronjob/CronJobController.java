package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.Schedule;
import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// Creates Jobs by the schedules of CronJobs, and deletes old Jobs.
public final class CronJobController implements Controller {
  static final GroupVersionResource CRON_JOBS = new GroupVersionResource("batch", "v1", "cronjobs");
  static final GroupVersionKind KIND = new GroupVersionKind("batch", "v1", "CronJob");
  static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");

  /// Added to delays, so that a reconciliation never runs just before a Job is due.
  private static final Duration MARGIN = Duration.ofMillis(100);

  private final Informer cronJobs;
  private final Informer jobs;
  private final ControllerRefManager refManager;
  private final Clock clock;
  private final ZoneId defaultZone;
  private Optional<ReconcileQueue> queue = Optional.empty();

  public CronJobController(CronJobSettings settings, PluginContext context) {
    this.defaultZone = settings.zone();
    this.cronJobs = context.informer(CRON_JOBS);
    this.jobs = context.informer(JOBS);
    this.refManager = new ControllerRefManager(CRON_JOBS, KIND, JOBS, jobs);
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue reconcileQueue) {
    queue = Optional.of(reconcileQueue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(CRON_JOBS, this::keysOf),
        ChangeTrigger.of(new Trigger(JOBS, CronJobController::cronJobOf)));
  }

  private static List<ObjectKey> cronJobOf(ObjectValue job) {
    return OwnerReference.controllerOf(job)
        .filter(owner -> owner.kind().kind().equals(KIND.kind()))
        .map(owner -> new ObjectKey(ObjectMeta.namespace(job), owner.name()))
        .stream()
        .toList();
  }

  /// A new schedule starts no Job for times in the past.
  private List<ObjectKey> keysOf(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (before.isPresent() && after.isPresent() && hasScheduleChanged(before.get(), after.get())) {
      Instant now = clock.instant();
      schedule(after.get())
          .flatMap(schedule -> delayToNext(after.get(), schedule, now))
          .ifPresent(
              delay -> queue.ifPresent(keys -> keys.addAfter(ObjectMeta.key(after.get()), delay)));
      return List.of();
    }
    return after.or(() -> before).map(ObjectMeta::key).stream().toList();
  }

  private static boolean hasScheduleChanged(ObjectValue before, ObjectValue after) {
    return !before.at("spec", "schedule").equals(after.at("spec", "schedule"))
        || !before.at("spec", "timeZone").equals(after.at("spec", "timeZone"));
  }

  private Optional<Schedule> schedule(ObjectValue cronJob) {
    try {
      return Optional.of(parseSchedule(cronJob));
    } catch (ParseException malformed) {
      return Optional.empty();
    }
  }

  private Schedule parseSchedule(ObjectValue cronJob) throws ParseException {
    ZoneId zone = cronJob.text("spec", "timeZone").flatMap(TimeZones::find).orElse(defaultZone);
    return Schedule.parse(cronJob.text("spec", "schedule").orElse(""), zone);
  }

  /// Returns the last scheduled time for which a Job was created, or when the CronJob was created
  /// if there is none.
  private static Instant lastStart(ObjectValue cronJob, Instant now) {
    return CronJobStatus.of(cronJob)
        .lastSchedule()
        .or(() -> ObjectMeta.created(cronJob))
        .orElse(now);
  }

  private static Optional<Duration> delayToNext(
      ObjectValue cronJob, Schedule schedule, Instant now) {
    Instant last = lastStart(cronJob, now);
    return schedule
        .next(schedule.latest(last, now).orElse(last))
        .map(next -> Duration.between(now, next).plus(MARGIN));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = cronJobs.get(key);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue cronJob = found.get();
    CronJobReconciliation reconciliation = new CronJobReconciliation(cronJob, client);
    reconciliation.updateJobs(refManager.controlledBy(cronJob), jobs);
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
