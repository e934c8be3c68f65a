package io.binnacle.controllers.daemonset;

import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replaces pods with an old template, within the limits of the update strategy. Assumes that
/// [PlacementPlanner] has found nothing to do.
record RollingUpdate(DaemonState state) {

  /// The pods of a node that are not being deleted.
  private record Pair(Optional<Pod> updated, Optional<Pod> old) {}

  PodPlan plan() {
    return state.maxSurge() == 0 ? planWithoutSurge() : planWithSurge();
  }

  /// @return empty if the node has several pods of the same kind
  private Optional<Pair> pairOn(String node) {
    List<Pod> present = state.podsOn(node).stream().filter(pod -> !pod.isBeingDeleted()).toList();
    List<Pod> updated = present.stream().filter(state::isUpdated).toList();
    List<Pod> old = present.stream().filter(pod -> !state.isUpdated(pod)).toList();
    return updated.size() > 1 || old.size() > 1
        ? Optional.empty()
        : Optional.of(new Pair(updated.stream().findFirst(), old.stream().findFirst()));
  }

  /// Deletes old pods; new ones follow when they are gone.
  private PodPlan planWithoutSurge() {
    List<Pod> unavailable = new ArrayList<>();
    List<Pod> candidates = new ArrayList<>();
    int unavailableNodes = 0;
    for (String node : state.nodesInUse()) {
      Optional<Pair> pair = pairOn(node);
      Optional<Pod> updated = pair.flatMap(Pair::updated);
      Optional<Pod> old = pair.flatMap(Pair::old);
      if (old.isPresent() && updated.isEmpty()) {
        (state.isAvailable(old.get()) ? candidates : unavailable).add(old.get());
      } else if (old.isPresent() || updated.filter(state::isAvailable).isEmpty()) {
        unavailableNodes++;
      }
    }
    // With a limit of 0 nothing would be updated. That is right if no node can get a new pod.
    int limit = Math.max(state.desired() > 0 ? 1 : 0, state.maxUnavailable());
    List<Pod> surplus = new ArrayList<>(unavailable);
    candidates.stream()
        .limit(Math.max(0, limit - unavailableNodes - unavailable.size()))
        .forEach(surplus::add);
    return new PodPlan(List.of(), surplus);
  }

  /// Creates new pods beside old ones, which are deleted when the new ones are available.
  private PodPlan planWithSurge() {
    List<Pod> surplus = new ArrayList<>();
    List<Pod> misplaced = new ArrayList<>();
    List<String> nodesWithoutAvailablePod = new ArrayList<>();
    List<String> candidates = new ArrayList<>();
    int surge = 0;
    int available = 0;
    for (String node : state.nodesInUse()) {
      Optional<Pair> pair = pairOn(node);
      if (pair.isEmpty()) {
        surge++;
        continue;
      }
      Optional<Pod> old = pair.get().old();
      Optional<Pod> updated = pair.get().updated();
      if (old.isPresent() && updated.isEmpty() && !state.hasNode(node)) {
        // As in Kubernetes, the rollout waits until the pod garbage collector deletes the old pod.
        return new PodPlan(List.of(), List.of());
      }
      boolean isAvailable = old.or(() -> updated).filter(state::isAvailable).isPresent();
      available += isAvailable ? 1 : 0;
      if (old.isEmpty()) {
        continue;
      }
      if (updated.isPresent()) {
        if (state.isAvailable(updated.get())) {
          surplus.add(old.get());
        } else {
          surge++;
        }
      } else if (state.placementOn(node) != Placement.MUST_RUN) {
        (isAvailable ? misplaced : surplus).add(old.get());
      } else {
        (isAvailable ? candidates : nodesWithoutAvailablePod).add(node);
      }
    }
    // A pod on a node that needs none is deleted only when enough others are available.
    misplaced.stream().limit(Math.max(0, available - state.desired())).forEach(surplus::add);
    List<String> nodes = new ArrayList<>(nodesWithoutAvailablePod);
    candidates.stream().limit(Math.max(0, state.maxSurge() - surge)).forEach(nodes::add);
    return new PodPlan(nodes, surplus);
  }
}
