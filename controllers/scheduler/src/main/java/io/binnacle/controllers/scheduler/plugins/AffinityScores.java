package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.scheduler.cluster.AffinityTerm;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Scores nodes by the preferred affinity and anti-affinity between a waiting pod and others.
/// [#add] is not thread-safe.
final class AffinityScores implements NodeScorer {
  private final Cluster cluster;

  /// The sums of the weights by topology key, then by the value of this label.
  private final Map<String, Map<String, Long>> sums = new HashMap<>();

  AffinityScores(Cluster cluster) {
    this.cluster = cluster;
  }

  /// Adds a weight to the domains of a term, once for each pod in them.
  ///
  /// @param byNode the number of pods by the names of their nodes
  void add(AffinityTerm term, Map<String, Integer> byNode, int weight) {
    byNode.forEach((node, count) -> add(node, term.topologyKey(), (long) weight * count));
  }

  private void add(String node, String key, long weight) {
    cluster
        .node(node)
        .flatMap(info -> info.node().label(key))
        .ifPresent(
            value ->
                sums.computeIfAbsent(key, _ -> new HashMap<>()).merge(value, weight, Long::sum));
  }

  boolean isEmpty() {
    return sums.isEmpty();
  }

  @Override
  public long score(NodeInfo node) {
    long score = 0;
    for (Map.Entry<String, Map<String, Long>> entry : sums.entrySet()) {
      Optional<String> value = node.node().label(entry.getKey());
      if (value.isPresent()) {
        score += entry.getValue().getOrDefault(value.get(), 0L);
      }
    }
    return score;
  }

  @Override
  public boolean scoresInParallel() {
    return true;
  }

  @Override
  public void normalize(long[] scores) {
    long min = Arrays.stream(scores).min().orElse(0);
    long max = Arrays.stream(scores).max().orElse(0);
    for (int i = 0; i < scores.length; i++) {
      scores[i] = max == min ? 0 : (long) (MAX_SCORE * ((double) (scores[i] - min) / (max - min)));
    }
  }
}
