package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ApiWrite;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.queue.QueuedPod;
import java.util.List;

/// What must be written after a pod was scheduled or found unschedulable.
sealed interface Step {
  /// The pod as it was when the scheduler looked for a node.
  QueuedPod queued();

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

  /// Report why no node was found.
  ///
  /// @param endsNomination whether to clear the pod's nominated node
  /// @param writes the requests of `PostFilter` plugins
  record ReportUnschedulable(
      QueuedPod queued, String message, boolean endsNomination, List<ApiWrite> writes)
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
}
