package io.binnacle.controllers.job;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.controllers.common.workload.WorkloadController;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Runs the pods of Jobs until enough of them have succeeded or too many have failed.
///
/// Its keys are those of Jobs. A key without a name stands for the pods of a namespace that have
/// the finalizer but no controller.
public final class JobController extends WorkloadController {
  private static final String CONTROLLER = "kubernetes.io/job-controller";
  private static final Indexer<Pod> TRACKING_JOB =
      new Indexer<>(
          Pod.TYPE, pod -> TrackingFinalizer.jobOf(pod).stream().map(ObjectKey::toString).toList());

  private final TypedInformer<Job> jobs;
  private final TypedInformer.Index<Pod> trackedPods;
  private final ControllerRefManager<Job, Pod> refManager;
  private final KubernetesFeatures features;
  private final Map<ObjectKey, JobBackoff> backoffs = new ConcurrentHashMap<>();

  /// The backoff of the Job with a uid. A new Job with the same name starts without a backoff.
  private record JobBackoff(String uid, Backoff backoff) {}

  public JobController(PluginContext context) {
    super(context.clock());
    TypedInformer<Pod> pods = TypedInformer.of(context, Pod.TYPE);
    this.jobs = TypedInformer.of(context, Job.TYPE);
    this.trackedPods = pods.index(TRACKING_JOB);
    this.refManager = new ControllerRefManager<>(jobs, pods, Optional.of(TrackingFinalizer.NAME));
    this.features = context.kubernetesFeatures();
  }

  /// As in kube-controller-manager.
  @Override
  public Duration firstRetryDelay() {
    return Duration.ofSeconds(1);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(Job.TYPE),
        ofOwned(refManager.trigger(JobController::selectorOf)),
        batched(Triggers.onChange(Pod.TYPE, TrackingFinalizer::jobsAffectedBy)));
  }

  private static LabelSelector selectorOf(Job job) {
    return Selectors.of(job.spec().selector());
  }

  @Override
  protected Result reconcile(ObjectKey key, Turn turn, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<Job> found = jobs.get(key);
    Optional<Job> running = found.filter(JobController::needsFinalizers);
    releaseOrphans(key, running, client);
    if (running.filter(job -> !isManagedElsewhere(job)).isEmpty()) {
      backoffs.remove(key);
      return new Result.Done();
    }
    Job job = running.get();
    boolean isStarting = job.status().startTime().isEmpty() && !job.spec().suspend().orElse(false);
    if (isStarting && !turn.tryTake()) {
      return new Result.Done();
    }
    List<Pod> pods = refManager.claim(job, selectorOf(job), client);
    String uid = job.uid();
    Backoff backoff =
        Optional.ofNullable(backoffs.get(key))
            .filter(existing -> existing.uid().equals(uid))
            .map(JobBackoff::backoff)
            .orElse(Backoff.NONE);
    JobReconciliation reconciliation =
        new JobReconciliation(job, pods, backoff, client, features, clock.instant());
    try {
      return reconciliation.run(counted -> backoffs.put(key, new JobBackoff(uid, counted)));
    } catch (SpiException e) {
      reconciliation.timeToDeadline().ifPresent(limit -> retryWithin(key, limit));
      throw e;
    }
  }

  /// Whether the pods of a Job keep their finalizer. If another controller manages the Job, that
  /// controller removes it.
  private static boolean needsFinalizers(Job job) {
    return !JobConditions.hasEnded(job) || isManagedElsewhere(job);
  }

  private static boolean isManagedElsewhere(Job job) {
    return !job.spec().managedBy().orElse(CONTROLLER).equals(CONTROLLER);
  }

  /// Removes the finalizer from pods that no running Job will count.
  ///
  /// @param running the Job with the key, if its pods need the finalizer
  private void releaseOrphans(ObjectKey key, Optional<Job> running, TypedClient client)
      throws SpiException, InterruptedException {
    List<Pod> orphans = orphans(trackedPods.get(key.toString()), running);
    if (!orphans.isEmpty() && !key.name().isEmpty()) {
      // The informer of pods may be ahead of that of Jobs.
      orphans =
          orphans(orphans, client.fetch(Job.TYPE, key).filter(JobController::needsFinalizers));
    }
    ConcurrentCalls.forEach(orphans, pod -> TrackingFinalizer.removeFromOrphan(pod, client))
        .check();
  }

  /// Returns the pods that a Job does not control.
  private static List<Pod> orphans(List<Pod> pods, Optional<Job> job) {
    return pods.stream().filter(pod -> job.filter(pod::isControlledBy).isEmpty()).toList();
  }
}
