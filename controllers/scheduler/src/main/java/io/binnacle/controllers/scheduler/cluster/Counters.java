package io.binnacle.controllers.scheduler.cluster;

import java.util.Map;

/// Counts in maps that have no entry for a count of zero.
final class Counters {
  private Counters() {}

  static <K> void add(Map<K, Integer> counts, K key, int change) {
    counts.merge(
        key, change, (count, more) -> count + more == 0 ? null : Integer.valueOf(count + more));
  }
}
