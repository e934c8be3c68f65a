package io.binnacle.controllers.daemonset;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Delays the deletion of pods that fail again and again on a node, for example because its kubelet
/// refuses them. Thread-safe.
final class FailedPodBackoff {
  private static final Duration MIN_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofMinutes(15);

  private final Map<Key, Delay> delays = new ConcurrentHashMap<>();

  /// The pods of a DaemonSet on a node, which have a delay in common.
  ///
  /// @param generation the generation of the DaemonSet: each one starts without a delay
  record Key(String daemonSet, long generation, String node) {}

  private record Delay(Duration length, Instant start) {
    boolean hasExpired(Instant now) {
      return start.plus(MAX_DELAY.multipliedBy(2)).isBefore(now);
    }
  }

  /// Returns how long a failed pod must stay; zero or negative if it may be deleted.
  Duration remaining(Key key, Instant now) {
    Delay delay = delays.get(key);
    return delay == null || delay.hasExpired(now)
        ? Duration.ZERO
        : Duration.between(now, delay.start().plus(delay.length()));
  }

  /// Increases the delay after the deletion of a failed pod.
  void increase(Key key, Instant now) {
    delays.values().removeIf(delay -> delay.hasExpired(now));
    delays.merge(
        key, new Delay(MIN_DELAY, now), (previous, _) -> new Delay(twice(previous.length()), now));
  }

  private static Duration twice(Duration length) {
    Duration twice = length.multipliedBy(2);
    return twice.compareTo(MAX_DELAY) < 0 ? twice : MAX_DELAY;
  }
}
