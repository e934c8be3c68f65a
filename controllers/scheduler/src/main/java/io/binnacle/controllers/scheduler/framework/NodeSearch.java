package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Profile.WeightedPlugin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Looks for the best node for a pod. Not thread-safe.
public final class NodeSearch {
  private final Cluster cluster;
  private final RandomGenerator random;

  /// The position at which the next search begins, so that all nodes get their turn.
  private int start;

  public NodeSearch(Cluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
  }

  public Decision search(PodInfo pod, Profile profile) {
    Filters filters = Filters.of(pod, profile, cluster);
    if (cluster.size() == 0 || filters.rejectionOfAllNodes().isPresent()) {
      Diagnosis diagnosis =
          new Diagnosis(
              cluster.size(),
              filters.rejectionOfAllNodes(),
              Map.of(),
              Optional.empty(),
              cluster.size() == 0 ? Set.of() : filters.rejectingPlugins());
      return new Decision.Unschedulable(diagnosis, filters);
    }
    Optional<NodeInfo> nominated =
        cluster
            .node(pod.nominatedNode())
            .filter(node -> new Trial(pod, node, filters).check(cluster).isEmpty())
            .filter(node -> passesExtenders(pod, node, profile));
    return nominated.isPresent()
        ? new Decision.Fits(nominated.get().name())
        : searchAll(pod, profile, filters);
  }

  private static boolean passesExtenders(PodInfo pod, NodeInfo nominated, Profile profile) {
    try {
      return !profile.extenders().filter(pod, List.of(nominated), new HashMap<>()).isEmpty();
    } catch (SchedulingException _) {
      return false; // The search of all nodes calls the extender again and reports its failure.
    }
  }

  private Decision searchAll(PodInfo pod, Profile profile, Filters filters) {
    List<NodeInfo> feasible = new ArrayList<>();
    Map<String, Rejection> rejections = new HashMap<>();
    Set<String> rejectingPlugins = new HashSet<>(filters.rejectingPlugins());
    int sampleSize = profile.sampleSize(filters.candidates().map(Set::size).orElse(cluster.size()));
    int checked = 0;
    while (checked < cluster.size() && feasible.size() < sampleSize) {
      NodeInfo node = cluster.at((start + checked) % cluster.size());
      checked++;
      if (filters.isCandidate(node.name())) {
        Optional<Rejection> rejection =
            new Trial(pod, node, filters).check(cluster, rejectingPlugins);
        if (rejection.isEmpty()) {
          feasible.add(node);
        } else {
          rejections.put(node.name(), rejection.get());
        }
      }
    }
    start = (start + checked) % cluster.size();
    List<NodeInfo> accepted = profile.extenders().filter(pod, feasible, rejections);
    if (accepted.isEmpty()) {
      if (!feasible.isEmpty()) {
        rejectingPlugins.add(Extenders.NAME);
      }
      Diagnosis diagnosis =
          new Diagnosis(
              cluster.size(),
              Optional.empty(),
              rejections,
              filters.rejectionOfOtherNodes(),
              rejectingPlugins);
      return new Decision.Unschedulable(diagnosis, filters);
    }
    return new Decision.Fits(best(pod, accepted, profile).name());
  }

  /// Returns one of the nodes with the highest score.
  private NodeInfo best(PodInfo pod, List<NodeInfo> nodes, Profile profile) {
    if (nodes.size() == 1) {
      return nodes.getFirst();
    }
    long[] totals = totals(pod, nodes, profile);
    int best = 0;
    int ties = 1;
    for (int i = 1; i < totals.length; i++) {
      if (totals[i] > totals[best]) {
        best = i;
        ties = 1;
      } else if (totals[i] == totals[best]) {
        ties++;
        if (random.nextInt(ties) == 0) {
          best = i;
        }
      }
    }
    return nodes.get(best);
  }

  private long[] totals(PodInfo pod, List<NodeInfo> nodes, Profile profile) {
    long[] totals = new long[nodes.size()];
    for (WeightedPlugin weighted : profile.scores()) {
      Optional<NodeScorer> scorer = weighted.plugin().scorer(pod, nodes, cluster);
      if (scorer.isPresent()) {
        long[] scores = new long[nodes.size()];
        for (int i = 0; i < scores.length; i++) {
          scores[i] = scorer.get().score(nodes.get(i));
        }
        scorer.get().normalize(scores);
        for (int i = 0; i < scores.length; i++) {
          totals[i] += scores[i] * weighted.weight();
        }
      }
    }
    profile.extenders().addScores(pod, nodes, totals);
    return totals;
  }
}
