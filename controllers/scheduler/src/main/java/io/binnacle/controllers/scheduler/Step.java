package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ApiWrite;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.queue.QueuedPod;
import io.binnacle.kinds.pod.PodGroup;
import java.util.List;
import java.util.Optional;

/// What must be written after a pod was scheduled or found unschedulable. `queued` is the pod as it
/// was when the scheduler looked for a node.
sealed interface Step {

  /// Bind the pod to a node.
  ///
  /// @param work the work of `PreBind` plugins, which must be done before
  /// @param isResumed whether the work has begun already
  record Bind(QueuedPod queued, String node, List<PreBind> work, boolean isResumed)
      implements Step {
    Bind resumed() {
      return new Bind(queued, node, work, /* isResumed= */ true);
    }
  }

  /// Give up a binding whose node has been deleted.
  record LoseNode(Bind bind) implements Step {}

  /// Report why no node was found.
  ///
  /// @param nominatedNode the pod's nominated node from now on; empty for none
  /// @param writes the requests of `PostFilter` plugins
  record ReportUnschedulable(
      QueuedPod queued, String message, String nominatedNode, List<ApiWrite> writes)
      implements Step {}

  /// Report that a plugin or extender could not judge the pod, and clear its nominated node.
  record ReportError(QueuedPod queued, String message) implements Step {}

  /// Evict other pods, so that the pod gets their node.
  ///
  /// @param victims the pods to evict
  /// @param displaced pods with a lower priority that had the same nominated node
  record Preempt(
      QueuedPod queued, String message, String node, List<PodInfo> victims, List<PodInfo> displaced)
      implements Step {}

  /// Report that a pod gets no node because it is being deleted.
  record SkipDeleted(QueuedPod queued) implements Step {}

  /// Clear the nominated node of a pod whose group cannot be tried.
  record EndNomination(QueuedPod queued) implements Step {}

  /// Report why a group gets no nodes, and evict pods for it. The queue holds its pods meanwhile.
  ///
  /// @param message for the group's condition; empty if enough of its pods have nodes already
  /// @param victims the pods to evict
  /// @param displaced victims that have lost their node before they were bound to it
  /// @param isRetried whether to try the group again after a backoff, even if nothing changes
  record ReportGroup(
      PodGroup group,
      Optional<String> message,
      List<ReportUnschedulable> pods,
      List<PodInfo> victims,
      List<PodInfo> displaced,
      boolean isRetried)
      implements Step {}

  /// Report in a group's condition that its pods could not be judged.
  record ReportGroupError(PodGroup group, String message) implements Step {}

  /// Tells the kubelet that a deferred resize needs no more preemption.
  record FinishResize(PodInfo pod) implements Step {}

  /// Reports why a deferred resize does not fit, and evicts its victims, if it has any.
  record DelayResize(PodInfo pod, String message, List<PodInfo> victims) implements Step {}
}
