package io.binnacle.controllers.daemonset;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the nodes that need a new pod of a DaemonSet, and the pods to delete. [RollingUpdate]
/// replaces pods with an old template. Confined to its thread.
final class PlacementPlanner {
  private final DaemonState state;
  private final FailedPodBackoff backoff;
  private final List<String> nodesWithoutPod = new ArrayList<>();
  private final List<Pod> surplus = new ArrayList<>();
  private final List<Pod> ended = new ArrayList<>();
  private Optional<Duration> delay = Optional.empty();

  PlacementPlanner(DaemonState state, FailedPodBackoff backoff) {
    this.state = state;
    this.backoff = backoff;
    state.placements().keySet().forEach(this::planNode);
    state.podsByNode().entrySet().stream()
        .filter(entry -> !state.hasNode(entry.getKey()))
        .flatMap(entry -> entry.getValue().stream())
        // The pod garbage collector deletes pods that are assigned to a deleted node.
        .filter(pod -> pod.spec().nodeName().isEmpty() && !pod.isBeingDeleted())
        .forEach(surplus::add);
  }

  PodPlan plan() {
    return new PodPlan(nodesWithoutPod, surplus);
  }

  /// Returns the pods of the plan that are deleted because they have ended.
  List<Pod> ended() {
    return ended;
  }

  /// Returns the time until the next failed pod can be deleted; empty if there is none.
  Optional<Duration> delay() {
    return delay;
  }

  private void planNode(String node) {
    List<Pod> pods = state.podsOn(node);
    List<Pod> present = pods.stream().filter(pod -> !pod.isBeingDeleted()).toList();
    Placement placement = state.placementOn(node);
    if (placement == Placement.MUST_NOT_RUN) {
      surplus.addAll(present);
      return;
    }
    List<Pod> running = present.stream().filter(pod -> !Pods.hasEnded(pod)).toList();
    present.stream().filter(Pods::hasEnded).forEach(pod -> planDeletionOfEnded(pod, node));
    boolean hasRoom = pods.isEmpty() || (state.allowsSurge() && running.isEmpty());
    if (placement == Placement.MUST_RUN && hasRoom) {
      nodesWithoutPod.add(node);
    }
    if (!state.allowsSurge()) {
      running.stream().skip(1).forEach(surplus::add);
    } else if (running.size() > 1) {
      planSurge(running);
    }
  }

  private void planDeletionOfEnded(Pod pod, String node) {
    if (pod.status().phase().equals("Failed")) {
      FailedPodBackoff.Key key =
          new FailedPodBackoff.Key(
              state.daemonSet().uid(), state.daemonSet().metadata().generation(), node);
      Duration remaining = backoff.remaining(key, state.now());
      if (remaining.isPositive()) {
        delay =
            delay
                .filter(shortest -> shortest.compareTo(remaining) < 0)
                .or(() -> Optional.of(remaining));
        return;
      }
      backoff.increase(key, state.now());
    }
    ended.add(pod);
    surplus.add(pod);
  }

  /// Keeps the oldest pod with the current template. Also keeps the oldest pod with an old
  /// template, if that pod is ready, until the pod with the current template is available.
  private void planSurge(List<Pod> running) {
    List<Pod> updated = running.stream().filter(state::isUpdated).toList();
    List<Pod> old = running.stream().filter(pod -> !state.isUpdated(pod)).toList();
    updated.stream().skip(1).forEach(surplus::add);
    old.stream().skip(1).forEach(surplus::add);
    if (!updated.isEmpty()
        && !old.isEmpty()
        && (!Pods.isReady(old.getFirst()) || state.isAvailable(updated.getFirst()))) {
      surplus.add(old.getFirst());
    }
  }
}
