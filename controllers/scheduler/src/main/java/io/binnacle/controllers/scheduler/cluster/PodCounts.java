package io.binnacle.controllers.scheduler.cluster;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Counts the pods that selectors select on each node. Not thread-safe.
///
/// Pods of the same workload need the same counts one after the other. So the latest counts are
/// cached, and updated with each pod that is added or removed.
final class PodCounts {
  /// The maximum number of cached counts.
  private static final int MAX_CACHED = 128;

  /// The least recently used first.
  private final SequencedMap<Query, CachedCount> cache = new LinkedHashMap<>();

  /// Finds the cached counts that may include a pod.
  private final LabelIndex<CachedCount> index = new LabelIndex<>();

  private final LabeledPods pods = new LabeledPods();

  private record Query(List<PodSelector> selectors, boolean includesTerminating) {}

  private static final class CachedCount {
    private final Query query;
    private final List<IndexKey> keys;
    private final Map<String, Integer> byNode = new HashMap<>();

    CachedCount(Query query, List<IndexKey> keys) {
      this.query = query;
      this.keys = keys;
    }

    void count(PodInfo pod, int change) {
      if (!query.includesTerminating() && pod.isBeingDeleted()) {
        return;
      }
      for (PodSelector selector : query.selectors()) {
        if (!selector.selects(pod)) {
          return;
        }
      }
      Counters.add(byNode, pod.node(), change);
    }
  }

  /// Returns how many pods all selectors select, by the names of the nodes that have any.
  ///
  /// @param includesTerminating whether pods that are being deleted count
  Map<String, Integer> byNode(List<PodSelector> selectors, boolean includesTerminating) {
    Query query = new Query(List.copyOf(selectors), includesTerminating);
    CachedCount cached = cache.get(query);
    if (cached == null) {
      cached = countAll(query);
      index.add(cached.keys, cached);
    }
    cache.putLast(cached.query, cached);
    if (cache.size() > MAX_CACHED) {
      CachedCount evicted = cache.pollFirstEntry().getValue();
      index.remove(evicted.keys, evicted);
    }
    return Collections.unmodifiableMap(cached.byNode);
  }

  private CachedCount countAll(Query query) {
    CachedCount count =
        new CachedCount(query, IndexKey.ofSelectors(query.selectors(), index::count));
    pods.candidates(query.selectors()).forEach(pod -> count.count(pod, 1));
    return count;
  }

  private void updateCache(PodInfo pod, int change) {
    if (!cache.isEmpty()) {
      index.forEach(
          IndexKey.ofPod(pod.namespace(), pod.labels()), cached -> cached.count(pod, change));
    }
  }

  void add(PodInfo pod) {
    pods.add(pod);
    updateCache(pod, 1);
  }

  /// Replaces a pod by another version of it.
  void replace(PodInfo before, PodInfo after) {
    if (before.node().equals(after.node())
        && before.labels().equals(after.labels())
        && before.isBeingDeleted() == after.isBeingDeleted()) {
      pods.add(after);
    } else {
      remove(before);
      add(after);
    }
  }

  void remove(PodInfo pod) {
    pods.remove(pod);
    updateCache(pod, -1);
  }
}
