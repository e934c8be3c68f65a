package io.binnacle.controllers.job;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.batch.v1.JobStatus;
import io.binnacle.views.batch.v1.UncountedTerminatedPods;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// One reconciliation of a Job that has not ended: changes its pods, then counts those that have
/// ended.
final class JobReconciliation {
  private final Job job;
  private final JobState state;
  private final RetriedIndexes retried;
  private final OutcomeRules rules;
  private final Backoff backoff;
  private final TypedClient client;
  private final PodControl podControl;
  private final boolean keepsStartWhileSuspended;
  private final boolean countsActiveInBackoff;
  private final Instant now;

  /// @param pods all pods of the Job
  /// @param backoff the delay after the pods that have been counted
  JobReconciliation(
      Job job,
      List<Pod> pods,
      Backoff backoff,
      TypedClient client,
      KubernetesFeatures features,
      Instant now) {
    this.job = job;
    this.state = new JobState(started(job, now), pods);
    this.retried = RetriedIndexes.of(state);
    this.rules = new OutcomeRules(state, now);
    this.backoff = backoff.after(state.newSuccesses(), state.newFailures());
    this.client = client;
    this.podControl = new PodControl(client, job);
    this.keepsStartWhileSuspended =
        !FeatureGate.MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS.isEnabledIn(features);
    this.countsActiveInBackoff = VersionChange.JOB_ACTIVE_DURING_BACKOFF.isIn(features);
    this.now = now;
  }

  private static Job started(Job job, Instant now) {
    JobStatus status = job.status();
    if (!status.uncountedTerminatedPods().isPresent()) {
      status = status.withUncountedTerminatedPods(new UncountedTerminatedPods());
    }
    boolean startsNow = status.startTime().isEmpty() && !job.spec().suspend().orElse(false);
    return job.withStatus(startsNow ? status.withStartTime(now) : status);
  }

  /// @param counted receives the backoff when the status contains the pods that caused it
  Result run(Consumer<Backoff> counted) throws SpiException, InterruptedException {
    Optional<JobOutcome> decided = rules.decide();
    PodPlan plan =
        decided.isPresent() || job.isBeingDeleted()
            ? new PodPlan.Keep()
            : PodPlan.of(state, retried, backoff, now);
    PodChanges changes = decided.isPresent() ? deleteActive(decided.get()) : execute(plan);
    // A Job whose pods could not be deleted must not end yet.
    Optional<JobOutcome> outcome =
        decided.isPresent()
            ? decided.filter(_ -> changes.failure().isEmpty())
            : rules.byCompletions(changes.active());
    Job updated = withPods(changes);
    if (plan instanceof PodPlan.Wait && !countsActiveInBackoff) {
      if (changes.ready() > 0) {
        // Kubernetes cannot write its status then, which has more ready than active pods.
        return next(plan);
      }
      updated = updated.withStatus(status -> status.withActive(0));
    }
    if (decided.isEmpty() && outcome.isEmpty() && !job.isBeingDeleted()) {
      updated = withSuspension(updated);
    }
    boolean hasEnded = countEndedPods(updated, outcome, counted);
    if (changes.failure().isPresent()) {
      throw changes.failure().get();
    }
    return hasEnded || outcome.isPresent() ? new Result.Done() : next(plan);
  }

  /// The remaining pods of a failed Job count as failed; those of a successful Job do not.
  private PodChanges deleteActive(JobOutcome outcome) throws InterruptedException {
    return PodChanges.delete(
        state.active(),
        state.active(),
        outcome.isSuccess() ? this::deleteUncounted : podControl::delete);
  }

  /// Removes the finalizer first, so that no later reconciliation counts the pod as failed.
  private void deleteUncounted(Pod pod) throws SpiException {
    TrackingFinalizer.remove(pod, client);
    podControl.delete(pod);
  }

  private PodChanges execute(PodPlan plan) throws InterruptedException {
    return switch (plan) {
      case PodPlan.Delete(List<Pod> pods) ->
          PodChanges.delete(state.active(), pods, this::deleteUncounted);
      case PodPlan.Create(List<Optional<Integer>> indexes) -> {
        JobPodTemplate template = new JobPodTemplate(state, retried);
        yield PodChanges.create(
            state.active(), indexes.stream().map(template::podOf).toList(), podControl::create);
      }
      case PodPlan.Wait _, PodPlan.Keep _ -> PodChanges.none(state.active());
    };
  }

  private Job withPods(PodChanges changes) {
    JobStatus status =
        state
            .job()
            .status()
            .withActive(changes.active())
            .withReady(changes.ready())
            .withTerminating(state.terminating().size() + changes.deleted());
    return job.withStatus(status);
  }

  /// Sets the condition `Suspended`. The time while a Job is suspended does not count towards its
  /// deadline.
  private Job withSuspension(Job before) {
    boolean isSuspended = state.isSuspended();
    Condition condition =
        Conditions.of(
            JobConditions.SUSPENDED,
            isSuspended,
            isSuspended ? "JobSuspended" : "JobResumed",
            isSuspended ? "Job suspended" : "Job resumed");
    Job after = JobConditions.with(before, condition, now);
    Optional<Instant> start =
        isSuspended
            ? before.status().startTime().filter(_ -> keepsStartWhileSuspended)
            : Optional.of(now);
    return after.equals(before) ? before : after.withStatus(status -> status.withStartTime(start));
  }

  /// Counts the pods that have ended, and completes the Job if it has an outcome and all its pods
  /// are counted.
  ///
  /// @return whether the Job has ended
  private boolean countEndedPods(
      Job updated, Optional<JobOutcome> outcome, Consumer<Backoff> counted)
      throws SpiException, InterruptedException {
    EndedPods endedPods = EndedPods.of(new JobState(updated, state.pods()), retried, outcome);
    Job indexed = job.withStatus(withIndexes(endedPods.status()));
    Job announced = outcome.map(decided -> decided.announce(indexed, now)).orElse(indexed);
    Job written = write(job, announced);
    recordSuspension(written);
    counted.accept(backoff);

    Set<String> tracked = ConcurrentHashMap.newKeySet();
    tracked.addAll(endedPods.tracked());
    ConcurrentCalls.Outcome finalizerRemoval =
        ConcurrentCalls.forEach(
            endedPods.ended(),
            pod -> {
              TrackingFinalizer.remove(pod, client);
              tracked.remove(pod.uid());
            });
    JobStatus status = EndedPods.count(written.status(), tracked);
    Job complete = written.withStatus(status);
    boolean isOver =
        endedPods.isComplete()
            && finalizerRemoval.failure().isEmpty()
            && status.terminating().orElse(0) == 0
            && status.uncountedTerminatedPods().succeeded().isEmpty()
            && status.uncountedTerminatedPods().failed().isEmpty();
    Optional<JobOutcome> reached = outcome.filter(_ -> isOver);
    write(written, reached.map(decided -> decided.conclude(complete, now)).orElse(complete));
    reached.ifPresent(decided -> recordOutcome(decided, status.succeeded()));
    finalizerRemoval.check();
    return reached.isPresent();
  }

  private JobStatus withIndexes(JobStatus status) {
    if (!state.isIndexed()) {
      return status;
    }
    IndexRanges succeeded = state.succeededIndexes();
    return status
        .withSucceeded(succeeded.size())
        .withCompletedIndexes(succeeded.toString())
        .withFailedIndexes(
            state.spec().backoffLimitPerIndex().map(_ -> state.failedIndexes().toString()));
  }

  private Job write(Job before, Job after) throws SpiException {
    return after.equals(before) ? after : client.updateStatus(after);
  }

  private void recordSuspension(Job written) {
    boolean isSuspended = Conditions.isTrue(written, JobConditions.SUSPENDED);
    if (isSuspended != Conditions.isTrue(job, JobConditions.SUSPENDED)) {
      record(
          EventType.NORMAL,
          isSuspended ? "Suspended" : "Resumed",
          isSuspended ? "Job suspended" : "Job resumed");
    }
  }

  private void recordOutcome(JobOutcome outcome, int succeeded) {
    if (!outcome.isSuccess()) {
      record(EventType.WARNING, outcome.reason(), outcome.message());
      return;
    }

    if (state.spec().completions().filter(completions -> succeeded > completions).isPresent()) {
      record(
          EventType.WARNING,
          "TooManySucceededPods",
          "Too many succeeded pods running after completion count reached");
    }
    record(EventType.NORMAL, "Completed", "Job completed");
  }

  private void record(EventType type, String reason, String message) {
    client.recordEvent(job, type, reason, message);
  }

  /// Returns how long the Job may still run; empty if that is not limited.
  Optional<Duration> timeToDeadline() {
    return rules.timeToDeadline();
  }

  /// Returns when to reconcile the Job again even if no object changes.
  private Result next(PodPlan plan) {
    return Stream.concat(
            timeToDeadline().stream(),
            plan instanceof PodPlan.Wait(Duration delay) ? Stream.of(delay) : Stream.empty())
        .min(Duration::compareTo)
        .<Result>map(Result.Again::new)
        .orElseGet(Result.Done::new);
  }
}
