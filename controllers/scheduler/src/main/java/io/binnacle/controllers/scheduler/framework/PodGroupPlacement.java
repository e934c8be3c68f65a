package io.binnacle.controllers.scheduler.framework;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The result of the search for nodes for several pods of a group.
///
/// @param placed the pods for which a node was found, in the order of the search
/// @param rejected why other pods fit on no node, by their uids
/// @param shortfall why the group gets no nodes; empty if it does
public record PodGroupPlacement(
    List<Placed> placed, Map<String, Decision.Unschedulable> rejected, Optional<String> shortfall) {

  /// The message of kube-scheduler where it has no more specific one.
  public static final String UNSCHEDULABLE = "pod group is unschedulable";

  /// @param work what the plugins have reserved
  public record Placed(PodInfo pod, String node, List<PreBind> work) {}

  /// The pods that wait together.
  ///
  /// @param assigned how many other pods of the group have a node
  public record Request(List<PodInfo> pods, int assigned, int minCount, Profile profile) {}

  /// A plugin has failed for one pod, which ends the search for all.
  public static final class MemberException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String uid;
    private final String reason;

    private MemberException(PodInfo pod, SchedulingException cause) {
      super(cause);
      this.uid = pod.uid();
      this.reason = String.valueOf(cause.getMessage());
    }

    public String groupMessage() {
      return "failed to schedule other pod from a pod group: " + reason;
    }

    public String messageFor(PodInfo pod) {
      return pod.uid().equals(uid) ? reason : groupMessage();
    }
  }

  /// Looks for a node for each pod in turn, with the earlier pods on theirs, as long as `minCount`
  /// can be reached. Leaves the cluster as it was. The plugins keep their reservations only if
  /// there is no shortfall.
  ///
  /// @throws MemberException if a plugin fails
  public static PodGroupPlacement search(Request request, NodeSearch search, Cluster cluster) {
    List<Placed> placed = new ArrayList<>();
    boolean fits = false;
    try {
      // A pod that is placed would count twice if it also had its nominated node.
      PodGroupPlacement placement =
          cluster
              .nominations()
              .ignoring(request.pods(), () -> placeInTurn(request, search, cluster, placed));
      fits = placement.shortfall().isEmpty();
      return placement;
    } finally {
      placed.forEach(each -> cluster.removePod(each.pod().uid()));
      if (!fits) {
        release(placed);
      }
    }
  }

  private static PodGroupPlacement placeInTurn(
      Request request, NodeSearch search, Cluster cluster, List<Placed> placed) {
    Map<String, Decision.Unschedulable> rejected = new LinkedHashMap<>();
    int remaining = request.pods().size();
    for (PodInfo pod : request.pods()) {
      try {
        switch (search.search(pod, request.profile())) {
          case Decision.Fits(String node) -> {
            placed.add(new Placed(pod, node, request.profile().reserve(pod, node, cluster)));
            cluster.put(pod.assignedTo(node));
          }
          case Decision.Unschedulable failure -> rejected.put(pod.uid(), failure);
        }
      } catch (SchedulingException e) {
        throw new MemberException(pod, e);
      }
      remaining--;
      int scheduled = request.assigned() + placed.size();
      if (scheduled + remaining < request.minCount()) {
        String shortfall =
            "minCount (%d) cannot be satisfied: %d scheduled, %d remaining"
                .formatted(request.minCount(), scheduled, remaining);
        return new PodGroupPlacement(List.copyOf(placed), rejected, Optional.of(shortfall));
      }
    }
    return new PodGroupPlacement(
        List.copyOf(placed),
        rejected,
        placed.isEmpty() ? Optional.of(UNSCHEDULABLE) : Optional.empty());
  }

  /// Releases the reservations of a placement without a shortfall that is not carried out.
  public void release() {
    release(placed);
  }

  private static void release(List<Placed> placed) {
    placed.forEach(each -> each.work().forEach(PreBind::release));
  }

  /// Returns the nodes by the uids of the pods.
  public Map<String, String> nodes() {
    return placed.stream().collect(Collectors.toMap(each -> each.pod().uid(), Placed::node));
  }

  /// Returns the names of the plugins that have rejected nodes for any pod.
  public Set<String> rejectingPlugins() {
    return rejected.values().stream()
        .flatMap(failure -> failure.diagnosis().plugins().stream())
        .collect(HashTables.toSet());
  }
}
