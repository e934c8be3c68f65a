package io.binnacle.controllers.scheduler.preemption;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Filters;
import io.binnacle.controllers.scheduler.framework.NodeSearch;
import io.binnacle.controllers.scheduler.framework.PodGroupPlacement;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.controllers.scheduler.framework.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Finds the pods to evict, anywhere in the cluster, so that a group can reach its `minCount`.
/// Nothing is evicted unless the whole group then fits.
///
/// @param message for the group's condition
/// @param nodes the nominated nodes by the uids of the group's pods; empty if preemption cannot
///   help
/// @param victims empty also if they are terminating already
/// @param isOngoing whether the nodes are those of an earlier preemption
public record PodGroupPreemption(
    String message, Map<String, String> nodes, List<PodInfo> victims, boolean isOngoing) {

  /// The result for a profile without preemption.
  public static final PodGroupPreemption DISABLED =
      new PodGroupPreemption("", Map.of(), List.of(), /* isOngoing= */ false);

  private static final String PREFIX = "pod group preemption: ";
  private static final PodGroupPreemption NO_CANDIDATES =
      impossible("No preemption victims found for incoming preemptor");

  /// Leaves the cluster and the plugins as they were.
  ///
  /// @param request pods that have the same priority and preemption policy
  public static PodGroupPreemption of(
      PodGroupPlacement.Request request, Preemption plugin, NodeSearch search, Cluster cluster) {
    List<PodInfo> pods = request.pods();
    if (Preemption.neverPreempts(pods.getFirst())) {
      return impossible(Preemption.POLICY_NEVER);
    }
    if (pods.stream().anyMatch(pod -> Preemption.awaitsVictims(pod, cluster))) {
      return new PodGroupPreemption(
          PREFIX + "ongoing preemption on nominated nodes",
          pods.stream().collect(Collectors.toMap(PodInfo::uid, PodInfo::nominatedNode)),
          List.of(),
          /* isOngoing= */ true);
    }
    List<PodInfo> assigned =
        cluster.nodes().stream().flatMap(node -> node.pods().stream()).toList();
    List<DisruptionUnit> candidates =
        DisruptionUnit.below(pods.getFirst().priority(), assigned, cluster);
    if (candidates.isEmpty()) {
      return NO_CANDIDATES;
    }
    PodGroupPlacement placement =
        searchWithout(DisruptionUnit.podsOf(candidates), request, search, cluster);
    if (placement.shortfall().isPresent()) {
      return impossible(placement.shortfall().get());
    }
    placement.release();
    List<Trial> trials = trials(placement, request.profile(), cluster);
    List<PodInfo> victims =
        cluster
            .nominations()
            .ignoring(pods, () -> plugin.selection(cluster).select(trials, candidates))
            .orElse(null);
    if (victims == null) {
      return impossible(PodGroupPlacement.UNSCHEDULABLE);
    }
    return new PodGroupPreemption(
        PREFIX + "found a placement for podgroup, preempting " + victims.size() + " victims",
        placement.nodes(),
        victims,
        /* isOngoing= */ false);
  }

  /// Whether the group fits on the nominated nodes as they are. The search is greedy, so it can
  /// miss a placement that it finds in an emptier cluster.
  public boolean needsNoVictims() {
    return !isOngoing && !nodes.isEmpty() && victims.isEmpty();
  }

  /// Whether kube-scheduler reports this result without those of the other post filters.
  public boolean isConclusive() {
    return !nodes.isEmpty() || equals(NO_CANDIDATES);
  }

  private static PodGroupPreemption impossible(String reason) {
    return new PodGroupPreemption(PREFIX + reason, Map.of(), List.of(), /* isOngoing= */ false);
  }

  private static PodGroupPlacement searchWithout(
      List<PodInfo> removed,
      PodGroupPlacement.Request request,
      NodeSearch search,
      Cluster cluster) {
    removed.forEach(pod -> cluster.removePod(pod.uid()));
    try {
      return PodGroupPlacement.search(request, search, cluster);
    } catch (PodGroupPlacement.MemberException e) {
      throw new SchedulingException(
          "error in \"DefaultPreemption\" PodGroupPostFilter plugins: " + PREFIX + e.groupMessage(),
          e);
    } finally {
      removed.forEach(cluster::put);
    }
  }

  /// The filters are created with all pods in the cluster, because a plugin creates none if no pod
  /// is in its way.
  private static List<Trial> trials(PodGroupPlacement placement, Profile profile, Cluster cluster) {
    List<Trial> trials = new ArrayList<>();
    try {
      for (PodGroupPlacement.Placed placed : placement.placed()) {
        PodInfo pod = placed.pod();
        NodeInfo node = cluster.node(placed.node()).orElseThrow();
        trials.add(new Trial(pod, node, Filters.of(pod, profile, cluster)));
        cluster.put(pod.assignedTo(placed.node()));
      }
      return trials;
    } finally {
      placement.placed().forEach(placed -> cluster.removePod(placed.pod().uid()));
    }
  }
}
