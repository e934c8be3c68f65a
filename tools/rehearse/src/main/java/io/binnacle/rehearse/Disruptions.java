package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Replays the changes of Pods, to find what each workload went through between two snapshots.
final class Disruptions {
  private final Snapshot before;
  private final Snapshot after;
  private final Set<String> cordoned;
  private final Map<String, PodState> pods = new HashMap<>();
  private final Map<ObjectName, History> histories = new HashMap<>();

  /// Why a Pod has stopped serving.
  enum Loss {
    EVICTED("evicted"),
    PREEMPTED("preempted by Pods of a higher priority"),
    NODE("lost with a node that failed, was tainted or was deleted"),
    NAMED("deleted by the command"),
    CONTROLLER("replaced");

    final String phrase;

    Loss(String phrase) {
      this.phrase = phrase;
    }

    /// Whether neither the command nor the workload's own controller has chosen the Pod.
    boolean isImposed() {
      return this != NAMED && this != CONTROLLER;
    }
  }

  /// What happened to the Pods of one workload.
  static final class History {
    private final Map<String, Loss> lossByPod = new HashMap<>();
    private int ready;
    private int lowest;
    private boolean hasNewPods;
    private Optional<Loss> outage = Optional.empty();

    int lowest() {
      return lowest;
    }

    boolean hasNewPods() {
      return hasNewPods;
    }

    /// Returns the imposed loss that has left no Pod ready.
    Optional<Loss> outage() {
      return outage;
    }

    /// Returns the number of lost Pods by cause.
    Map<Loss, Long> losses() {
      return lossByPod.values().stream()
          .collect(Collectors.groupingBy(loss -> loss, TreeMap::new, Collectors.counting()));
    }
  }

  /// @param cordoned the nodes that the command has cordoned. To delete their Pods is to drain them
  Disruptions(
      Snapshot before, Snapshot after, List<Journal.PodChange> changes, Set<String> cordoned) {
    this.before = before;
    this.after = after;
    this.cordoned = cordoned;
    for (PodState pod : before.states().values()) {
      pods.put(pod.uid(), pod);
      History history = historyOf(pod);
      history.ready += pod.isReady() ? 1 : 0;
      history.lowest = history.ready;
    }
    changes.forEach(this::replay);
  }

  private History historyOf(PodState pod) {
    ObjectName earlier = before.workloadOf(pod);
    ObjectName workload = earlier.equals(pod.controller()) ? after.workloadOf(pod) : earlier;
    return histories.computeIfAbsent(workload, _ -> new History());
  }

  private void replay(Journal.PodChange change) {
    PodState now = change.state();
    PodState earlier = pods.put(now.uid(), now);
    History history = historyOf(now);
    history.ready += now.isReady() ? 1 : 0;
    if (earlier == null) {
      history.hasNewPods = true;
      return;
    }
    History owner = historyOf(earlier);
    owner.ready -= earlier.isReady() ? 1 : 0;
    owner.lowest = Math.min(owner.lowest, owner.ready);
    boolean hasStopped = earlier.isActive() && !now.isActive();
    if (hasStopped || (earlier.isReady() && !now.isReady())) {
      Loss loss = lossOf(change, hasStopped);
      owner.lossByPod.putIfAbsent(now.uid(), loss);
      if (earlier.isReady() && owner.ready == 0 && loss.isImposed()) {
        owner.outage = owner.outage.or(() -> Optional.of(loss));
      }
    }
  }

  private Loss lossOf(Journal.PodChange change, boolean hasStopped) {
    PodState pod = change.state();
    if (change.request().isPresent()) {
      return CommandTraffic.isEviction(change.request().get()) || cordoned.contains(pod.node())
          ? Loss.EVICTED
          : Loss.NAMED;
    }
    return switch (pod.disruption()) {
      case "PreemptionByScheduler" -> Loss.PREEMPTED;
      case "DeletionByTaintManager", "DeletionByPodGC" -> Loss.NODE;
      default -> hasStopped || after.isNodeReady(pod.node()) ? Loss.CONTROLLER : Loss.NODE;
    };
  }

  History of(ObjectName workload) {
    return histories.getOrDefault(workload, new History());
  }

  /// Returns the workloads and other controllers that have had Pods.
  Set<ObjectName> controllers() {
    return histories.keySet();
  }
}
