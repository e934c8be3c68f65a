package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// How many pods of a ReplicaSet there are with each set of labels and in each state. Pods that
/// have ended do not count.
record ReplicaCounts(Map<Group, Integer> counts) {
  enum State {
    NOT_READY,
    READY,
    TERMINATING
  }

  /// Pods that are alike for their ReplicaSet.
  record Group(ObjectValue labels, State state) {
    /// Returns empty for a pod that has ended.
    static Optional<Group> of(Pod pod) {
      return Pods.hasEnded(pod)
          ? Optional.empty()
          : Optional.of(new Group(pod.labels().json(), stateOf(pod)));
    }

    private static State stateOf(Pod pod) {
      if (pod.isBeingDeleted()) {
        return State.TERMINATING;
      }
      return Pods.isReady(pod) ? State.READY : State.NOT_READY;
    }
  }

  ReplicaCounts {
    counts = HashTables.copyOf(counts);
  }

  static ReplicaCounts of(List<Pod> pods) {
    Map<Group, Integer> counts = new HashMap<>();
    for (Pod pod : pods) {
      Group.of(pod).ifPresent(group -> counts.merge(group, 1, Integer::sum));
    }
    return new ReplicaCounts(counts);
  }

  ReplicaCounts selectedBy(LabelSelector selector) {
    Map<Group, Integer> selected = new HashMap<>(counts);
    selected.keySet().removeIf(group -> !selector.matches(group.labels()));
    return new ReplicaCounts(selected);
  }

  /// Returns the number of pods that run or will run.
  int active() {
    return count(group -> group.state() != State.TERMINATING);
  }

  int ready() {
    return count(group -> group.state() == State.READY);
  }

  int terminating() {
    return count(group -> group.state() == State.TERMINATING);
  }

  private int count(Predicate<Group> filter) {
    int sum = 0;
    for (Map.Entry<Group, Integer> entry : counts.entrySet()) {
      sum += filter.test(entry.getKey()) ? entry.getValue() : 0;
    }
    return sum;
  }
}
