package io.binnacle.controllers.scheduler.framework;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeOrder;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;

/// Caches the result of each [NodeFilter.Local] and [NodeScorer.Local] for each node, until the
/// node or its pods change. Pods with equal constraints share these results, whatever their
/// workloads and their order in the queue are. Not thread-safe.
final class NodeResultCache {
  /// A smaller cluster is searched quickly enough, and one process can host very many of them.
  private static final int MIN_NODES = 100;

  /// Each takes 16 bytes per node. A pod uses about six.
  private static final int MAX_TABLES = 128;

  private static final long ACCEPTED = 1;
  private static final long REJECTED = 0;

  private final Cluster cluster;

  /// By the filter or scorer.
  private final Map<Object, Table> tables = new LruMap<>(MAX_TABLES);

  /// The results of one filter or scorer by the positions of the nodes.
  private static final class Table {
    private final ToLongFunction<NodeInfo> function;

    /// The generation of each node at which its result was computed.
    private final long[] generations;

    private final long[] results;

    Table(ToLongFunction<NodeInfo> function, int size) {
      this.function = function;
      this.generations = new long[size];
      this.results = new long[size];
    }

    long get(NodeOrder order, int position) {
      if (generations[position] != order.generationAt(position)) {
        results[position] = function.applyAsLong(order.at(position));
        generations[position] = order.generationAt(position);
      }
      return results[position];
    }
  }

  NodeResultCache(Cluster cluster) {
    this.cluster = cluster;
  }

  /// Returns a test whether the node at a position passes all filters, which is valid until the
  /// cluster changes. Empty if the filters must be run for each node.
  Optional<IntPredicate> feasibility(PodInfo pod, Filters filters) {
    // The filter that selects nodes by name differs for each pod of a DaemonSet.
    if (cluster.size() < MIN_NODES || filters.candidates().isPresent()) {
      return Optional.empty();
    }
    NodeOrder order = cluster.order();
    BitSet uncached = order.positionsOf(cluster.nominations().nodes());
    List<NodeFilter> locals = new ArrayList<>();
    for (Filters.Named named : filters.filters()) {
      if (named.filter() instanceof NodeFilter.Local) {
        locals.add(named.filter());
        continue;
      }
      Optional<BitSet> rejectable = named.filter().mayReject(order);
      if (rejectable.isEmpty()) {
        return Optional.empty();
      }
      uncached.or(rejectable.get());
    }
    Table[] cached = new Table[locals.size()];
    for (int i = 0; i < cached.length; i++) {
      NodeFilter filter = locals.get(i);
      cached[i] = table(filter, pod, node -> filter.check(node).isEmpty() ? ACCEPTED : REJECTED);
    }
    return Optional.of(
        position ->
            uncached.get(position)
                ? new Trial(pod, order.at(position), filters).check(cluster).isEmpty()
                : allAccept(cached, order, position));
  }

  private static boolean allAccept(Table[] filters, NodeOrder order, int position) {
    for (Table filter : filters) {
      if (filter.get(order, position) == REJECTED) {
        return false;
      }
    }
    return true;
  }

  /// Whether [#score] can be used.
  boolean caches(NodeScorer scorer) {
    return scorer instanceof NodeScorer.Local && cluster.size() >= MIN_NODES;
  }

  /// @param scores receives the scores in the order of the nodes
  void score(PodInfo pod, NodeScorer scorer, NodeSample nodes, long[] scores) {
    Table table = table(scorer, pod, scorer::score);
    for (int i = 0; i < scores.length; i++) {
      scores[i] = table.get(nodes.order(), nodes.positionAt(i));
    }
  }

  private Table table(Object key, PodInfo pod, ToLongFunction<NodeInfo> function) {
    Table table = tables.get(key);
    if (table == null || table.results.length != cluster.size()) {
      table = new Table(function, cluster.size());
      // The key holds constraints of the pod, and outlives it.
      if (!PodInfo.isLarge(pod.object())) {
        tables.put(key, table);
      }
    }
    return table;
  }
}
