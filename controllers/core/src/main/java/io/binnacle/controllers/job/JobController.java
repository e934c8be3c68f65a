package io.binnacle.controllers.job;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.meta.RetryLimit;
import io.binnacle.controllers.pod.Pods;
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
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Runs the pods of Jobs until enough of them have succeeded or too many have failed.
///
/// Its keys are those of Jobs. A key without a name stands for the pods of a namespace that have
/// the finalizer but no controller.
public final class JobController implements Controller {
  static final GroupVersionResource JOBS = new GroupVersionResource("batch", "v1", "jobs");
  static final GroupVersionKind KIND = new GroupVersionKind("batch", "v1", "Job");

  private static final Function<ObjectValue, List<String>> TRACKING_JOB =
      TrackingFinalizer::indexValues;

  private final Informer jobs;
  private final Informer.Index trackedPods;
  private final ControllerRefManager refManager;
  private final Clock clock;
  private final RetryLimit retryLimit = new RetryLimit();
  private final Map<ObjectKey, JobBackoff> backoffs = new ConcurrentHashMap<>();

  /// The backoff of the Job with a uid. A new Job with the same name starts without a backoff.
  private record JobBackoff(String uid, Backoff backoff) {}

  public JobController(PluginContext context) {
    Informer pods = context.informer(Pods.RESOURCE);
    this.jobs = context.informer(JOBS);
    this.trackedPods = pods.index(TRACKING_JOB);
    this.refManager =
        new ControllerRefManager(JOBS, KIND, Pods.RESOURCE, pods)
            .withFinalizer(TrackingFinalizer.NAME);
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    retryLimit.setQueue(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(JOBS)),
        refManager.trigger(jobs, JobController::selectorOf),
        ChangeTrigger.of(
            new Trigger(
                Pods.RESOURCE,
                pod -> TrackingFinalizer.isOn(pod) ? TrackingFinalizer.jobOf(pod) : List.of())));
  }

  private static LabelSelector selectorOf(ObjectValue job) {
    return LabelSelector.of(job.object("spec", "selector"));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> found = jobs.get(key);
    Optional<ObjectValue> running = found.filter(JobController::needsFinalizers);
    releaseOrphans(key, running, client);
    if (running.filter(job -> !JobSpec.of(job).isManagedElsewhere()).isEmpty()) {
      backoffs.remove(key);
      return new Result.Done();
    }
    ObjectValue job = running.get();
    List<ObjectValue> pods = refManager.claim(job, selectorOf(job), client);
    String uid = ObjectMeta.uid(job);
    Backoff backoff =
        Optional.ofNullable(backoffs.get(key))
            .filter(existing -> existing.uid().equals(uid))
            .map(JobBackoff::backoff)
            .orElse(Backoff.NONE);
    JobReconciliation reconciliation =
        new JobReconciliation(job, pods, backoff, client, clock.instant());
    try {
      return reconciliation.run(counted -> backoffs.put(key, new JobBackoff(uid, counted)));
    } catch (SpiException e) {
      reconciliation.timeToDeadline().ifPresent(limit -> retryLimit.retryWithin(key, limit));
      throw e;
    }
  }

  /// Whether the pods of a Job keep their finalizer. If another controller manages the Job, that
  /// controller removes it.
  private static boolean needsFinalizers(ObjectValue job) {
    return !JobStatus.hasEnded(job) || JobSpec.of(job).isManagedElsewhere();
  }

  /// Removes the finalizer from pods that no running Job will count.
  ///
  /// @param running the Job with the key, if its pods need the finalizer
  private void releaseOrphans(ObjectKey key, Optional<ObjectValue> running, ControllerClient client)
      throws SpiException, InterruptedException {
    List<ObjectValue> orphans = orphans(trackedPods.get(key.toString()), running);
    if (!orphans.isEmpty() && !key.name().isEmpty()) {
      // The informer of pods may be ahead of that of Jobs.
      orphans =
          orphans(orphans, client.fetch(JOBS, key, "").filter(JobController::needsFinalizers));
    }
    ConcurrentCalls.forEach(orphans, pod -> TrackingFinalizer.removeFromOrphan(pod, client))
        .check();
  }

  /// Returns the pods that a Job does not control.
  private static List<ObjectValue> orphans(List<ObjectValue> pods, Optional<ObjectValue> job) {
    return job.map(ObjectMeta::uid)
        .map(
            uid ->
                pods.stream()
                    .filter(
                        pod ->
                            OwnerReference.controllerOf(pod)
                                .filter(owner -> owner.uid().equals(uid))
                                .isEmpty())
                    .toList())
        .orElse(pods);
  }
}
