package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.cache.LruMap;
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
  private final LabeledPods pods = new LabeledPods();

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
      Counters.add(byNode, pod.node(), change);
    }
  }

  /// Returns how many pods all selectors select, by the names of the nodes that have any.
  ///
  /// @param includesTerminating whether pods that are being deleted count
  Map<String, Integer> byNode(List<PodSelector> selectors, boolean includesTerminating) {
    String key = includesTerminating + selectors.toString();
    CachedCount cached = cache.computeIfAbsent(key, _ -> countAll(selectors, includesTerminating));
    return Collections.unmodifiableMap(cached.byNode());
  }

  private CachedCount countAll(List<PodSelector> selectors, boolean includesTerminating) {
    CachedCount count =
        new CachedCount(List.copyOf(selectors), includesTerminating, new HashMap<>());
    pods.candidates(selectors).forEach(pod -> count.count(pod, 1));
    return count;
  }

  void add(PodInfo pod) {
    pods.add(pod);
    cache.values().forEach(cached -> cached.count(pod, 1));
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
    cache.values().forEach(cached -> cached.count(pod, -1));
  }
}
