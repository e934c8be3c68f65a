package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ApiWrite;
import io.binnacle.controllers.scheduler.framework.Extenders;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.PreBind.Progress;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.controllers.scheduler.queue.QueuedPod;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Binding;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out the steps that the [Scheduler] returns: writes bindings, statuses and Events.
final class StepExecution {
  private static final Logger LOG = LoggerFactory.getLogger(StepExecution.class);

  private final Scheduler scheduler;
  private final TypedClient client;
  private final PodStatusWriter statuses;
  private final PodGroupStatusWriter groupStatuses;
  private final boolean announcesNode;

  /// @param announcesNode whether `nominatedNodeName` shows the node while `PreBind` plugins work
  StepExecution(
      Scheduler scheduler,
      TypedClient client,
      PodStatusWriter statuses,
      PodGroupStatusWriter groupStatuses,
      boolean announcesNode) {
    this.scheduler = scheduler;
    this.client = client;
    this.statuses = statuses;
    this.groupStatuses = groupStatuses;
    this.announcesNode = announcesNode;
  }

  void run(Step step) throws SpiException, InterruptedException {
    switch (step) {
      case Step.Bind bind -> bind(bind);
      case Step.LoseNode(Step.Bind bind) -> loseNode(bind);
      case Step.ReportUnschedulable report -> reportUnschedulable(report);
      case Step.ReportError(QueuedPod queued, String message) ->
          reportFailure(queued, "SchedulerError", message, "");
      case Step.Preempt preempt -> preempt(preempt);
      case Step.FinishResize(PodInfo pod) ->
          forResize(pod, () -> statuses.markResizeEvaluated(pod, client));
      case Step.DelayResize delay -> forResize(delay.pod(), () -> delayResize(delay));
      case Step.EndNomination(QueuedPod queued) -> statuses.nominate(queued.pod(), "", client);
      case Step.SkipDeleted(QueuedPod queued) ->
          client
              .untyped()
              .recordEvent(
                  SchedulerEvents.failedScheduling(
                      queued.pod(), "skip schedule deleting pod: " + queued.pod().key()));
      case Step.ReportGroup report -> reportGroup(report);
      case Step.ReportGroupError(PodGroup group, String message) ->
          groupStatuses.markUnscheduled(group, "SchedulerError", message, client);
    }
  }

  private void reportUnschedulable(Step.ReportUnschedulable step) throws SpiException {
    reportFailure(step.queued(), "Unschedulable", step.message(), step.nominatedNode());
    for (ApiWrite write : step.writes()) {
      write.run(client);
    }
  }

  private void bind(Step.Bind step) throws SpiException {
    PodInfo pod = step.queued().pod();
    long seenChanges = scheduler.dependencyChanges();
    Progress progress = new Progress.Failed("the scheduler failed");
    try {
      progress = runPreBind(step);
      if (progress instanceof Progress.Waiting) {
        if (scheduler.suspendUnlessTimedOut(step, seenChanges)) {
          return;
        }
        progress = new Progress.Failed("binding volumes: context deadline exceeded");
      }
      if (progress instanceof Progress.Done) {
        progress = assign(pod, step.node(), scheduler.profileOf(step.queued()).extenders());
      }
      if (progress instanceof Progress.Failed) {
        undo(step);
      }
    } finally {
      if (progress instanceof Progress.Done) {
        client.untyped().recordEvent(SchedulerEvents.scheduled(pod, step.node()));
        scheduler.finishBinding(step);
      } else if (progress instanceof Progress.Failed(String message)) {
        requeue(step, message);
      }
    }
  }

  private void loseNode(Step.Bind step) throws SpiException {
    String failure = "failed to get node \"%1$s\": node \"%1$s\" not found".formatted(step.node());
    try {
      undo(step);
    } finally {
      requeue(
          step,
          step.work().stream()
              .findFirst()
              .map(work -> prefixOf(work) + work.describe(failure))
              .orElse(failure));
    }
  }

  private void undo(Step.Bind step) throws ApiFailure {
    for (PreBind work : step.work()) {
      work.undo(client);
    }
  }

  private void requeue(Step.Bind step, String message) throws SpiException {
    if (scheduler.requeueAfterFailedBinding(step)) {
      // Before the work of PreBind plugins, the node was written to `nominatedNodeName`.
      PodInfo pod = step.queued().pod();
      PodInfo nominated = isAnnounced(step) ? pod.withNominatedNode(step.node()) : pod;
      reportFailure(step.queued().with(nominated), "SchedulerError", message, "");
    }
  }

  private static String prefixOf(PreBind work) {
    return "running PreBind plugin \"" + work.plugin() + "\": ";
  }

  /// Does the work of `PreBind` plugins.
  private Progress runPreBind(Step.Bind step) throws SpiException {
    if (isAnnounced(step) && !step.isResumed()) {
      announceNode(step);
    }
    for (PreBind work : step.work()) {
      String prefix = prefixOf(work);
      try {
        Progress progress = work.run(client);
        if (progress instanceof Progress.Failed(String message)) {
          return new Progress.Failed(prefix + message);
        }
        if (progress instanceof Progress.Waiting) {
          return progress;
        }
      } catch (ApiFailure e) {
        return new Progress.Failed(prefix + e.getMessage());
      }
    }
    return new Progress.Done();
  }

  private boolean isAnnounced(Step.Bind step) {
    return announcesNode && !step.work().isEmpty();
  }

  /// Writes `nominatedNodeName`. It only informs other components, so binding continues without it.
  private void announceNode(Step.Bind step) {
    try {
      statuses.nominate(step.queued().pod(), step.node(), client);
    } catch (ApiFailure e) {
      LOG.atWarn()
          .addKeyValue("pod", step.queued().pod().key())
          .addKeyValue("cause", e.getMessage())
          .log("cannot set the nominated node of a pod; binding the pod anyway");
    }
  }

  private Progress assign(PodInfo pod, String node, Extenders extenders) {
    try {
      if (!extenders.bind(pod, node)) {
        client.create(pod.object(), "binding", binding(pod, node));
      }
      return new Progress.Done();
    } catch (SchedulingException e) {
      return new Progress.Failed(String.valueOf(e.getMessage()));
    } catch (ApiFailure e) {
      return new Progress.Failed("running Bind plugin \"DefaultBinder\": " + e.getMessage());
    }
  }

  private static Binding binding(PodInfo pod, String node) {
    return new Binding()
        .withMetadata(
            meta ->
                meta.withName(pod.key().name()).withNamespace(pod.namespace()).withUid(pod.uid()))
        .withTarget(target -> target.withKind("Node").withName(node));
  }

  /// Records why a pod has no node, as an Event and in its status.
  private void reportFailure(QueuedPod attempt, String reason, String message, String nominatedNode)
      throws SpiException {
    client.untyped().recordEvent(SchedulerEvents.failedScheduling(attempt.pod(), message));
    statuses.markUnscheduled(
        attempt.pod(), reason, message, nominatedNode, () -> scheduler.isRetried(attempt), client);
  }

  private interface Writes {
    void run() throws SpiException, InterruptedException;
  }

  private void forResize(PodInfo pod, Writes writes) throws SpiException, InterruptedException {
    try {
      writes.run();
    } catch (SpiException e) {
      scheduler.retryResizesOn(pod.node());
      throw e;
    }
  }

  private void delayResize(Step.DelayResize step) throws SpiException, InterruptedException {
    client.untyped().recordEvent(SchedulerEvents.failedScheduling(step.pod(), step.message()));
    new Evictions(statuses, client).run(step);
  }

  private void preempt(Step.Preempt step) throws SpiException, InterruptedException {
    boolean isComplete = false;
    try {
      reportFailure(step.queued(), "Unschedulable", step.message(), step.node());
      new Evictions(statuses, client).run(step);
      isComplete = true;
    } finally {
      scheduler.release(List.of(step.queued()), isComplete);
    }
  }

  private void reportGroup(Step.ReportGroup step) throws SpiException, InterruptedException {
    boolean isComplete = false;
    try {
      ConcurrentCalls.forEach(step.pods(), this::reportUnschedulable).check();
      new Evictions(statuses, client).run(step);
      if (step.message().isPresent()) {
        groupStatuses.markUnscheduled(step.group(), "Unschedulable", step.message().get(), client);
      }
      isComplete = true;
    } finally {
      scheduler.release(
          step.pods().stream().map(Step.ReportUnschedulable::queued).toList(),
          isComplete && !step.isRetried());
    }
  }
}
