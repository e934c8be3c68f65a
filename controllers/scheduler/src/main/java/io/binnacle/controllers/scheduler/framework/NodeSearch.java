package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeOrder;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Profile.WeightedPlugin;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/// Looks for the best node for a pod. Not thread-safe.
public final class NodeSearch {
  private final Cluster cluster;
  private final RandomGenerator random;
  private final Parallelism parallelism;
  private final NodeResultCache results;

  /// The position at which the next search begins, so that all nodes get their turn.
  private int start;

  public NodeSearch(Cluster cluster, RandomGenerator random, Parallelism parallelism) {
    this.cluster = cluster;
    this.random = random;
    this.parallelism = parallelism;
    this.results = new NodeResultCache(cluster);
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
    if (nominated.isPresent()) {
      return new Decision.Fits(nominated.get().name());
    }
    // The cache has no reasons, which the message needs if the filters or extenders leave no node.
    Optional<IntPredicate> cached =
        profile.extenders().isEmpty() ? results.feasibility(pod, filters) : Optional.empty();
    if (cached.isPresent()) {
      NodeSample feasible =
          sample(profile.sampleSize(cluster.size()), cached.get(), Parallelism.NONE);
      if (!feasible.isEmpty()) {
        return new Decision.Fits(best(pod, feasible, profile).name());
      }
    }
    return searchWithReasons(pod, profile, filters);
  }

  private static boolean passesExtenders(PodInfo pod, NodeInfo nominated, Profile profile) {
    try {
      return !profile.extenders().filter(pod, List.of(nominated), new HashMap<>()).isEmpty();
    } catch (SchedulingException _) {
      return false; // The search of all nodes calls the extender again and reports its failure.
    }
  }

  /// Runs the filters for each node.
  private Decision searchWithReasons(PodInfo pod, Profile profile, Filters filters) {
    NodeOrder order = cluster.order();
    Optional<BitSet> candidates = filters.candidates().map(order::positionsOf);
    Map<String, Rejection> rejections = new ConcurrentHashMap<>();
    Set<String> rejectingPlugins = ConcurrentHashMap.newKeySet();
    rejectingPlugins.addAll(filters.rejectingPlugins());
    IntPredicate isFeasible =
        position -> {
          if (candidates.isPresent() && !candidates.get().get(position)) {
            return false;
          }
          NodeInfo node = order.at(position);
          Optional<Rejection> rejection =
              new Trial(pod, node, filters).check(cluster, rejectingPlugins);
          rejection.ifPresent(found -> rejections.put(node.name(), found));
          return rejection.isEmpty();
        };
    NodeSample feasible =
        sample(
            profile.sampleSize(filters.candidates().map(Set::size).orElse(cluster.size())),
            isFeasible,
            filters.isThreadSafe() ? parallelism : Parallelism.NONE);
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
    NodeSample nodes = profile.extenders().isEmpty() ? feasible : NodeSample.of(accepted, cluster);
    return new Decision.Fits(best(pod, nodes, profile).name());
  }

  /// Returns the next feasible nodes in the order, at most `size` of them.
  ///
  /// Each round checks only as many nodes as are still missing. The same nodes are therefore
  /// checked with any number of threads.
  private NodeSample sample(int size, IntPredicate isFeasible, Parallelism threads) {
    NodeOrder order = cluster.order();
    int total = order.size();
    int[] positions = new int[size];
    boolean[] passes = new boolean[size];
    int found = 0;
    int checked = 0;
    while (checked < total && found < size) {
      int first = (start + checked) % total;
      int count = Math.min(size - found, Math.min(total - checked, total - first));
      threads.forEach(count, i -> passes[i] = isFeasible.test(first + i));
      for (int i = 0; i < count; i++) {
        if (passes[i]) {
          positions[found++] = first + i;
        }
      }
      checked += count;
    }
    start = (start + checked) % total;
    return new NodeSample(order, found == size ? positions : Arrays.copyOf(positions, found));
  }

  /// Returns one of the nodes with the highest score.
  private NodeInfo best(PodInfo pod, NodeSample nodes, Profile profile) {
    if (nodes.size() == 1) {
      return nodes.getFirst();
    }
    long[] totals = totals(pod, nodes, profile);
    long highest = Long.MIN_VALUE;
    int[] best = new int[totals.length];
    int ties = 0;
    for (int i = 0; i < totals.length; i++) {
      if (totals[i] > highest) {
        highest = totals[i];
        ties = 0;
      }
      if (totals[i] == highest) {
        best[ties++] = i;
      }
    }
    return nodes.get(best[ties == 1 ? 0 : random.nextInt(ties)]);
  }

  private long[] totals(PodInfo pod, NodeSample nodes, Profile profile) {
    long[] totals = new long[nodes.size()];
    long[] scores = new long[nodes.size()];
    for (WeightedPlugin weighted : profile.scores()) {
      Optional<NodeScorer> scorer = weighted.plugin().scorer(pod, nodes, cluster);
      if (scorer.isPresent()) {
        score(pod, scorer.get(), nodes, scores);
        for (int i = 0; i < scores.length; i++) {
          totals[i] += scores[i] * weighted.weight();
        }
      }
    }
    profile.extenders().addScores(pod, nodes, totals);
    return totals;
  }

  /// @param scores receives the normalized scores in the order of the nodes
  private void score(PodInfo pod, NodeScorer scorer, NodeSample nodes, long[] scores) {
    if (results.caches(scorer)) {
      results.score(pod, scorer, nodes, scores);
    } else {
      Parallelism threads = scorer.scoresInParallel() ? parallelism : Parallelism.NONE;
      threads.forEach(scores.length, i -> scores[i] = scorer.score(nodes, i));
    }
    scorer.normalize(scores);
  }
}
