package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.cache.LruMap;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the pods that selectors select on each node. Not thread-safe.
///
/// Pods of the same workload need the same counts one after the other. So the latest counts are
/// cached, and updated with each pod that is added or removed.
final class PodCounts {
  /// The maximum number of cached counts.
  private static final int MAX_CACHED = 128;

  private final Map<String, CachedCount> cache = new LruMap<>(MAX_CACHED);

  private record CachedCount(
      List<PodSelector> selectors, boolean includesTerminating, Map<String, Integer> byNode) {
    void count(PodInfo pod, int change) {
      if (!includesTerminating && pod.isBeingDeleted()) {
        return;
      }
      for (PodSelector selector : selectors) {
        if (!selector.selects(pod)) {
          return;
        }
      }
      byNode.merge(
          pod.node(), change, (count, more) -> count + more == 0 ? null : (Integer) (count + more));
    }
  }

  /// Returns how many pods all selectors select, by the names of the nodes that have any.
  ///
  /// @param includesTerminating whether pods that are being deleted count
  /// @param pods all pods with a node
  Map<String, Integer> byNode(
      List<PodSelector> selectors, boolean includesTerminating, Collection<PodInfo> pods) {
    String key = includesTerminating + selectors.toString();
    CachedCount cached = cache.get(key);
    if (cached == null) {
      cached = new CachedCount(List.copyOf(selectors), includesTerminating, new HashMap<>());
      for (PodInfo pod : pods) {
        cached.count(pod, 1);
      }
      cache.put(key, cached);
    }
    return Collections.unmodifiableMap(cached.byNode());
  }

  void add(PodInfo pod) {
    cache.values().forEach(cached -> cached.count(pod, 1));
  }

  void remove(PodInfo pod) {
    cache.values().forEach(cached -> cached.count(pod, -1));
  }
}
