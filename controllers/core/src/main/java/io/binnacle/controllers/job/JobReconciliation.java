package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodControl;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// One reconciliation of a Job that has not ended: changes its pods, then counts those that have
/// ended.
final class JobReconciliation {
  private final ObjectValue job;
  private final JobState state;
  private final RetriedIndexes retried;
  private final OutcomeRules rules;
  private final Backoff backoff;
  private final ControllerClient client;
  private final PodControl podControl;
  private final Instant now;

  /// @param pods all pods of the Job
  /// @param backoff the delay after the pods that have been counted
  JobReconciliation(
      ObjectValue job,
      List<ObjectValue> pods,
      Backoff backoff,
      ControllerClient client,
      Instant now) {
    this.job = job;
    this.state = JobState.of(started(job, now), pods);
    this.retried = RetriedIndexes.of(state);
    this.rules = new OutcomeRules(state, now);
    this.backoff = backoff.after(state.newSuccesses(), state.newFailures());
    this.client = client;
    this.podControl = new PodControl(client, withType(job));
    this.now = now;
  }

  private static ObjectValue started(ObjectValue job, Instant now) {
    JobStatus status = new JobStatus(job);
    if (job.object("status", "uncountedTerminatedPods").isEmpty()) {
      status = status.with("uncountedTerminatedPods", ObjectValue.empty());
    }
    return status.startTime().isPresent() || JobSpec.of(job).isSuspended()
        ? status.job()
        : status.withTime("startTime", now).job();
  }

  private static ObjectValue withType(ObjectValue job) {
    return job.with("apiVersion", Value.of(JobController.KIND.apiVersion()))
        .with("kind", Value.of(JobController.KIND.kind()));
  }

  /// @param counted receives the backoff when the status contains the pods that caused it
  Result run(Consumer<Backoff> counted) throws SpiException, InterruptedException {
    Optional<JobOutcome> decided = rules.decide();
    PodPlan plan =
        decided.isPresent() || ObjectMeta.isBeingDeleted(job)
            ? new PodPlan.Keep()
            : PodPlan.of(state, retried, backoff, now);
    PodChanges changes = decided.isPresent() ? deleteActive(decided.get()) : execute(plan);
    // A Job whose pods could not be deleted must not end yet.
    Optional<JobOutcome> outcome =
        decided.isPresent()
            ? decided.filter(_ -> changes.failure().isEmpty())
            : rules.byCompletions(changes.active());
    JobStatus status = withPods(changes);
    if (decided.isEmpty() && outcome.isEmpty() && !ObjectMeta.isBeingDeleted(job)) {
      status = withSuspension(status);
    }
    boolean hasEnded = countEndedPods(status, outcome, counted);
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
  private void deleteUncounted(ObjectValue pod) throws SpiException {
    TrackingFinalizer.remove(pod, client);
    podControl.delete(pod);
  }

  private PodChanges execute(PodPlan plan) throws InterruptedException {
    return switch (plan) {
      case PodPlan.Delete(List<ObjectValue> pods) ->
          PodChanges.delete(state.active(), pods, this::deleteUncounted);
      case PodPlan.Create(List<Optional<Integer>> indexes) -> {
        JobPodTemplate template = new JobPodTemplate(state, retried);
        yield PodChanges.create(
            state.active(), indexes.stream().map(template::podOf).toList(), podControl::create);
      }
      case PodPlan.Wait _, PodPlan.Keep _ -> PodChanges.none(state.active());
    };
  }

  private JobStatus withPods(PodChanges changes) {
    return state
        .status()
        .withNumber("active", changes.active())
        .with("ready", Value.of(changes.ready()))
        .with("terminating", Value.of(state.terminating().size() + changes.deleted()));
  }

  /// Sets the condition `Suspended`. The time while a Job is suspended does not count towards its
  /// deadline.
  private JobStatus withSuspension(JobStatus status) {
    if (state.spec().isSuspended()) {
      JobStatus suspended =
          status.withCondition(
              JobStatus.SUSPENDED, /* isTrue= */ true, "JobSuspended", "Job suspended", now);
      return suspended.equals(status) ? status : suspended.without("startTime");
    }
    JobStatus resumed =
        status.withCondition(
            JobStatus.SUSPENDED, /* isTrue= */ false, "JobResumed", "Job resumed", now);
    return resumed.equals(status) ? status : resumed.withTime("startTime", now);
  }

  /// Counts the pods that have ended, and completes the Job if it has an outcome and all its pods
  /// are counted.
  ///
  /// @return whether the Job has ended
  private boolean countEndedPods(
      JobStatus status, Optional<JobOutcome> outcome, Consumer<Backoff> counted)
      throws SpiException, InterruptedException {
    EndedPods endedPods =
        EndedPods.of(new JobState(status, state.spec(), state.pods()), retried, outcome);
    JobStatus indexed = withIndexes(endedPods.status());
    JobStatus announced = outcome.map(decided -> decided.announce(indexed, now)).orElse(indexed);
    JobStatus written = write(job, announced);
    recordSuspension(written.job());
    counted.accept(backoff);

    Set<String> tracked = ConcurrentHashMap.newKeySet();
    tracked.addAll(endedPods.tracked());
    ConcurrentCalls.Outcome finalizerRemoval =
        ConcurrentCalls.forEach(
            endedPods.ended(),
            pod -> {
              TrackingFinalizer.remove(pod, client);
              tracked.remove(ObjectMeta.uid(pod));
            });
    JobStatus complete = written.count(new HashSet<>(tracked));
    boolean isOver =
        endedPods.isComplete()
            && finalizerRemoval.failure().isEmpty()
            && complete.number("terminating") == 0
            && Stream.of(JobStatus.SUCCEEDED, JobStatus.FAILED)
                .allMatch(counter -> complete.uncounted(counter).isEmpty());
    Optional<JobOutcome> reached = outcome.filter(_ -> isOver);
    var _ =
        write(
            written.job(),
            reached.map(decided -> decided.conclude(complete, now)).orElse(complete));
    reached.ifPresent(decided -> recordOutcome(decided, complete));
    finalizerRemoval.check();
    return reached.isPresent();
  }

  private JobStatus withIndexes(JobStatus status) {
    if (!state.spec().isIndexed()) {
      return status;
    }
    IndexRanges succeeded = state.succeededIndexes();
    JobStatus counted = status.withNumber(JobStatus.SUCCEEDED, succeeded.size());
    counted =
        succeeded.ranges().isEmpty()
            ? counted.without("completedIndexes")
            : counted.with("completedIndexes", Value.of(succeeded.toString()));
    return state.spec().backoffLimitPerIndex().isPresent()
        ? counted.with("failedIndexes", Value.of(state.failedIndexes().toString()))
        : counted.without("failedIndexes");
  }

  private JobStatus write(ObjectValue before, JobStatus status) throws SpiException {
    return status.job().equals(before)
        ? status
        : new JobStatus(client.update(JobController.JOBS, "status", status.job()));
  }

  private void recordSuspension(ObjectValue written) {
    boolean isSuspended = Conditions.isTrue(written, JobStatus.SUSPENDED);
    if (isSuspended != Conditions.isTrue(job, JobStatus.SUSPENDED)) {
      record(
          EventType.NORMAL,
          isSuspended ? "Suspended" : "Resumed",
          isSuspended ? "Job suspended" : "Job resumed");
    }
  }

  private void recordOutcome(JobOutcome outcome, JobStatus status) {
    if (!outcome.isSuccess()) {
      record(EventType.WARNING, outcome.reason(), outcome.message());
      return;
    }
    int succeeded = status.number(JobStatus.SUCCEEDED);
    if (state.spec().completions().filter(completions -> succeeded > completions).isPresent()) {
      record(
          EventType.WARNING,
          "TooManySucceededPods",
          "Too many succeeded pods running after completion count reached");
    }
    record(EventType.NORMAL, "Completed", "Job completed");
  }

  private void record(EventType type, String reason, String message) {
    client.recordEvent(podControl.owner(), type, reason, message);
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
