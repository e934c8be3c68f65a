package io.binnacle.controllers.scheduler.preemption;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Trial;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.model.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What preemption evicts or spares as a whole: one pod, or the assigned pods of a group whose
/// `disruptionMode` is `all`.
record DisruptionUnit(List<PodInfo> pods, int priority, boolean isGroup) {

  static final Comparator<DisruptionUnit> MOST_IMPORTANT_FIRST =
      Comparator.comparingInt(DisruptionUnit::priority)
          .thenComparing(DisruptionUnit::isGroup)
          .thenComparingInt(unit -> unit.pods().size())
          .reversed()
          .thenComparing(DisruptionUnit::started);

  /// Returns the units of those assigned pods that have less than a priority, the most important
  /// first.
  static List<DisruptionUnit> below(int priority, List<PodInfo> pods, Cluster cluster) {
    List<DisruptionUnit> units = new ArrayList<>();
    Set<ObjectKey> seen = new HashSet<>();
    for (PodInfo pod : pods) {
      int own = priorityOf(pod, cluster);
      if (own < priority) {
        Optional<ObjectKey> whole =
            groupOf(pod, cluster).filter(PodGroup::isDisruptedAsAWhole).map(PodGroup::key);
        if (whole.isEmpty()) {
          units.add(new DisruptionUnit(List.of(pod), own, /* isGroup= */ false));
        } else if (seen.add(whole.get())) {
          units.add(new DisruptionUnit(assigned(whole.get(), cluster), own, /* isGroup= */ true));
        }
      }
    }
    units.sort(MOST_IMPORTANT_FIRST);
    return units;
  }

  /// Returns the priority of a pod's group, or else its own.
  static int priorityOf(PodInfo pod, Cluster cluster) {
    return groupOf(pod, cluster).flatMap(PodGroup::priority).orElseGet(pod::priority);
  }

  private static Optional<PodGroup> groupOf(PodInfo pod, Cluster cluster) {
    return cluster.groups().keyOf(pod.uid()).flatMap(key -> cluster.groups().get(key));
  }

  private static List<PodInfo> assigned(ObjectKey group, Cluster cluster) {
    return cluster.groups().members(group).stream()
        .flatMap(member -> cluster.pod(member.uid()).stream())
        .toList();
  }

  static List<PodInfo> podsOf(List<DisruptionUnit> units) {
    return units.stream().flatMap(unit -> unit.pods().stream()).toList();
  }

  private Instant started() {
    Instant earliest = Instant.MAX;
    for (PodInfo pod : pods) {
      Instant started = pod.started();
      earliest = started.isBefore(earliest) ? started : earliest;
    }
    return earliest;
  }

  Trial addedTo(Trial trial, Cluster cluster) {
    Trial changed = trial;
    for (PodInfo pod : pods) {
      changed = changed.withAssigned(pod, cluster);
    }
    return changed;
  }

  Trial removedFrom(Trial trial, Cluster cluster) {
    Trial changed = trial;
    for (PodInfo pod : pods) {
      changed = changed.withoutAssigned(pod, cluster);
    }
    return changed;
  }
}
