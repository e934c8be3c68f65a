package io.binnacle.controllers.scheduler.plugins;

import java.util.Map;

/// How many pods each domain of a spread constraint has. Immutable.
///
/// Pods are added and removed on one node at a time to try out changes, so at most one domain
/// differs from `counts`.
///
/// @param counts the present numbers; shared and never changed
/// @param emptiest a domain with the smallest number of pods
/// @param min the number of pods of this domain
/// @param secondMin the smallest number of the other domains
/// @param changed the domain in which pods were added or removed; empty if there is none
/// @param change how many pods were added; negative if they were removed
record SpreadDomains(
    Map<String, Integer> counts,
    String emptiest,
    int min,
    int secondMin,
    String changed,
    int change) {

  static SpreadDomains of(Map<String, Integer> counts) {
    String emptiest = "";
    int min = Integer.MAX_VALUE;
    int secondMin = Integer.MAX_VALUE;
    for (Map.Entry<String, Integer> entry : counts.entrySet()) {
      int count = entry.getValue();
      if (count < min) {
        secondMin = min;
        min = count;
        emptiest = entry.getKey();
      } else if (count < secondMin) {
        secondMin = count;
      }
    }
    return new SpreadDomains(counts, emptiest, min, secondMin, "", 0);
  }

  SpreadDomains plus(String domain, int more) {
    return new SpreadDomains(counts, emptiest, min, secondMin, domain, change + more);
  }

  int get(String domain) {
    return counts.getOrDefault(domain, 0) + (domain.equals(changed) ? change : 0);
  }

  /// Returns the smallest number of pods.
  int smallest() {
    if (change == 0) {
      return min;
    }
    int others = changed.equals(emptiest) ? secondMin : min;
    return Math.min(others, get(changed));
  }
}
