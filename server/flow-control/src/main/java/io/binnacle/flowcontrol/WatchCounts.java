package io.binnacle.flowcontrol;

import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.SelectorRequirements.Operator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Counts the watches of clients, to estimate how many events a write causes. Thread-safe.
final class WatchCounts {
  private final Map<Watched, Integer> counts = new ConcurrentHashMap<>();

  /// @param namespace empty for all namespaces
  /// @param name empty for all objects
  private record Watched(String group, String resource, String namespace, String name) {}

  /// Counts a watch until the returned action is run.
  Runnable add(ResourceAccess watch) {
    if (isOfOneNode(watch)) {
      // The watch cache finds these by the node, so that an event costs only one of them.
      return () -> {};
    }
    Watched watched = new Watched(watch.group(), watch.resource(), watch.namespace(), watch.name());
    counts.merge(watched, 1, Integer::sum);
    return () -> counts.computeIfPresent(watched, (_, count) -> count == 1 ? null : count - 1);
  }

  private static boolean isOfOneNode(ResourceAccess watch) {
    return watch.resource().equals("pods")
        && watch.selectors().fields().stream()
            .anyMatch(
                field ->
                    field.key().equals("spec.nodeName")
                        && field.operator() == Operator.IN
                        && !field.values().equals(List.of("")));
  }

  /// Returns how many watches a write may concern.
  int interestedIn(ResourceAccess write) {
    int sum = count(write, "", "");
    if (!write.namespace().isEmpty()) {
      sum += count(write, write.namespace(), "");
    }
    if (!write.name().isEmpty()) {
      sum += count(write, write.namespace(), write.name());
    }
    return sum;
  }

  private int count(ResourceAccess write, String namespace, String name) {
    return counts.getOrDefault(new Watched(write.group(), write.resource(), namespace, name), 0);
  }
}
