package io.binnacle.controllers.scheduler.plugins;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// How many pods each domain of a spread constraint has. Immutable.
///
/// @param counts the present numbers; shared and never changed
/// @param emptiest a domain with the smallest of these numbers
/// @param min the number of this domain
/// @param changes how the numbers change when pods are added or removed to try this out
record SpreadDomains(
    Map<String, Integer> counts, String emptiest, int min, Map<String, Integer> changes) {

  static SpreadDomains of(Map<String, Integer> counts) {
    String emptiest = "";
    int min = Integer.MAX_VALUE;
    for (Map.Entry<String, Integer> entry : counts.entrySet()) {
      if (entry.getValue() < min) {
        min = entry.getValue();
        emptiest = entry.getKey();
      }
    }
    return new SpreadDomains(counts, emptiest, min, Map.of());
  }

  SpreadDomains plus(String domain, int more) {
    Map<String, Integer> changed = new HashMap<>(changes);
    changed.merge(domain, more, Integer::sum);
    changed.remove(domain, 0);
    return new SpreadDomains(counts, emptiest, min, changed);
  }

  int get(String domain) {
    return counts.getOrDefault(domain, 0) + changes.getOrDefault(domain, 0);
  }

  /// Returns the smallest number of pods.
  int smallest() {
    if (changes.isEmpty()) {
      return min;
    }
    // Unless the emptiest domain has grown, only a changed one can have fewer pods.
    int bound = changes.getOrDefault(emptiest, 0) > 0 ? smallestOf(counts.keySet()) : min;
    return Math.min(bound, smallestOf(changes.keySet()));
  }

  private int smallestOf(Set<String> domains) {
    return domains.stream().mapToInt(this::get).min().orElse(Integer.MAX_VALUE);
  }
}
