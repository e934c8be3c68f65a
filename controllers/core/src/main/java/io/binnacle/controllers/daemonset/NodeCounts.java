package io.binnacle.controllers.daemonset;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.DaemonSetStatus;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Computes the `status` of a DaemonSet.
record NodeCounts(DaemonState state) {

  /// Returns the DaemonSet with its new status.
  ///
  /// @param collisions how often the name of a revision was in use
  DaemonSet update(int collisions) {
    List<Pod> placed = placedPods();
    int desired = state.desired();
    int available = (int) placed.stream().filter(state::isAvailable).count();
    DaemonSet daemonSet = state.daemonSet();
    DaemonSetStatus status =
        daemonSet
            .status()
            .withCurrentNumberScheduled(placed.size())
            .withNumberMisscheduled((int) misplaced())
            .withDesiredNumberScheduled(desired)
            .withNumberReady((int) placed.stream().filter(Pods::isReady).count())
            .withObservedGeneration(daemonSet.metadata().generation())
            .withUpdatedNumberScheduled((int) placed.stream().filter(state::isUpdated).count())
            .withNumberAvailable(available)
            .withNumberUnavailable(desired - available);
    return daemonSet.withStatus(collisions > 0 ? status.withCollisionCount(collisions) : status);
  }

  /// Returns the oldest pod of each node that must have one.
  private List<Pod> placedPods() {
    List<Pod> pods = new ArrayList<>();
    for (Map.Entry<String, Placement> entry : state.placements().entrySet()) {
      if (entry.getValue() == Placement.MUST_RUN) {
        state.podsOn(entry.getKey()).stream().findFirst().ifPresent(pods::add);
      }
    }
    return pods;
  }

  private long misplaced() {
    return state.placements().entrySet().stream()
        .filter(entry -> entry.getValue() != Placement.MUST_RUN)
        .filter(entry -> !state.podsOn(entry.getKey()).isEmpty())
        .count();
  }
}
