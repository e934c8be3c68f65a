package io.binnacle.controllers.nodelifecycle;

import io.binnacle.controllers.nodelifecycle.NodeTaints.Eviction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Decides when failed nodes get the taints that evict their pods: one after the other in each
/// zone, more slowly in zones where many nodes have failed, and not at all when all nodes have
/// failed, since the cause is then probably the network of this server. Thread-safe, except that
/// one thread at a time calls [#update].
final class ZoneEvictions {
  private static final double NANOS = 1e9;

  private final NodeLifecycleSettings settings;
  private final Map<String, RateLimit> rateLimits = new HashMap<>();
  private final Set<String> allowed = ConcurrentHashMap.newKeySet();
  private volatile boolean stopped;

  ZoneEvictions(NodeLifecycleSettings settings) {
    this.settings = settings;
  }

  /// A node as the last check found it.
  ///
  /// @param isCounted whether it counts for the state of its zone
  /// @param waits whether it has failed and has no `NoExecute` taint
  /// @param since when it failed, as a timestamp of the API
  record Finding(
      String node, String zone, boolean isReady, boolean isCounted, boolean waits, String since) {}

  /// Limits how many nodes of a zone are tainted per second.
  private static final class RateLimit {
    private double rate;
    private Optional<Instant> last = Optional.empty();

    /// Returns how long the next node must wait; empty if the rate is 0.
    Optional<Duration> delay(Instant now) {
      if (rate <= 0) {
        return Optional.empty();
      }
      Duration interval = Duration.ofNanos((long) (NANOS / rate));
      return Optional.of(
          last.map(time -> Duration.between(now, time.plus(interval))).orElse(Duration.ZERO));
    }
  }

  /// Whether all nodes have failed, so that none may be tainted.
  boolean isStopped() {
    return stopped;
  }

  Eviction evictionOf(String node) {
    if (stopped) {
      return Eviction.STOPPED;
    }
    return allowed.contains(node) ? Eviction.ALLOWED : Eviction.POSTPONED;
  }

  /// Decides again for all nodes.
  ///
  /// @return when the next node can be tainted; empty if none waits
  Optional<Duration> update(Collection<Finding> findings, Instant now) {
    Map<String, List<Finding>> zones =
        findings.stream().collect(Collectors.groupingBy(Finding::zone));
    Map<String, ZoneState> states = new HashMap<>();
    zones.forEach((zone, nodes) -> stateOf(nodes).ifPresent(state -> states.put(zone, state)));
    stopped =
        !states.isEmpty()
            && states.values().stream().allMatch(state -> state == ZoneState.FULL_DISRUPTION);
    rateLimits.keySet().retainAll(zones.keySet());
    zones.forEach(
        (zone, nodes) ->
            rateLimits.computeIfAbsent(zone, _ -> new RateLimit()).rate =
                rate(states.getOrDefault(zone, ZoneState.NORMAL), nodes));
    List<Finding> waiting =
        findings.stream()
            .filter(Finding::waits)
            .sorted(Comparator.comparing(Finding::since).thenComparing(Finding::node))
            .toList();
    allowed.retainAll(waiting.stream().map(Finding::node).collect(Collectors.toSet()));
    return allow(waiting, now);
  }

  private Optional<ZoneState> stateOf(List<Finding> nodes) {
    int ready = (int) nodes.stream().filter(node -> node.isCounted() && node.isReady()).count();
    int counted = countedIn(nodes);
    return counted == 0
        ? Optional.empty()
        : Optional.of(ZoneState.of(ready, counted - ready, settings.unhealthyZoneThreshold()));
  }

  private static int countedIn(List<Finding> nodes) {
    return (int) nodes.stream().filter(Finding::isCounted).count();
  }

  private double rate(ZoneState state, List<Finding> nodes) {
    if (stopped) {
      return 0;
    }
    if (state != ZoneState.PARTIAL_DISRUPTION) {
      return settings.nodeEvictionRate();
    }
    return countedIn(nodes) > settings.largeClusterSizeThreshold()
        ? settings.secondaryNodeEvictionRate()
        : 0;
  }

  private Optional<Duration> allow(List<Finding> waiting, Instant now) {
    Optional<Duration> next = Optional.empty();
    for (Finding node : waiting) {
      RateLimit rateLimit = rateLimits.get(node.zone());
      if (rateLimit == null || allowed.contains(node.node())) {
        continue;
      }
      Optional<Duration> delay = rateLimit.delay(now);
      if (delay.filter(Duration::isPositive).isPresent()) {
        next = next.filter(earliest -> earliest.compareTo(delay.get()) <= 0).or(() -> delay);
      } else if (delay.isPresent()) {
        rateLimit.last = Optional.of(now);
        allowed.add(node.node());
      }
    }
    return next;
  }
}
