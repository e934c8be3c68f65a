package io.binnacle.controllers.volumeattachment;

import io.binnacle.apimachinery.hash.HashTables;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Decides when volumes that no pod needs any more can be detached: as soon as the kubelet has
/// unmounted them, or by force when the node has failed.
final class DetachPolicy {
  private static final Duration MAX_WAIT = Duration.ofMinutes(6);

  private final Clock clock;
  private final boolean forcesAfterTimeout;

  /// Since when no pod has needed a volume, by node and by [VolumeOnNode#name].
  private final Map<String, Map<String, Instant>> surplusSince = new ConcurrentHashMap<>();

  /// @param forcesAfterTimeout whether volumes are detached from failed nodes after a timeout
  DetachPolicy(Clock clock, boolean forcesAfterTimeout) {
    this.clock = clock;
    this.forcesAfterTimeout = forcesAfterTimeout;
  }

  /// Returns the attachments that can be deleted now.
  ///
  /// @param surplus all attachments of the node that no pod needs
  List<String> detachable(NodeAttachedVolumes node, List<String> surplus) {
    Instant now = clock.instant();
    Map<String, Instant> before = surplusSince.getOrDefault(node.name(), Map.of());
    Map<String, Instant> current = new HashMap<>();
    surplus.forEach(name -> current.put(name, before.getOrDefault(name, now)));
    if (current.isEmpty()) {
      surplusSince.remove(node.name());
    } else {
      surplusSince.put(node.name(), HashTables.copyOf(current));
    }
    return surplus.stream().filter(name -> !node.uses(name) || isForced(node, name)).toList();
  }

  /// Whether a volume is detached even if it is mounted.
  boolean isForced(NodeAttachedVolumes node, String attachment) {
    return node.isOutOfService()
        || (forcesAfterTimeout
            && !node.isReady()
            && !timeout(node, attachment).isAfter(clock.instant()));
  }

  private Instant timeout(NodeAttachedVolumes node, String attachment) {
    return surplusSince
        .getOrDefault(node.name(), Map.of())
        .getOrDefault(attachment, clock.instant())
        .plus(MAX_WAIT);
  }

  /// Returns how long it takes until the next volume is detached by force.
  Optional<Duration> nextTimeout(NodeAttachedVolumes node) {
    if (!forcesAfterTimeout || node.isReady()) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    return surplusSince.getOrDefault(node.name(), Map.of()).keySet().stream()
        .map(attachment -> timeout(node, attachment))
        .filter(timeout -> timeout.isAfter(now))
        .min(Instant::compareTo)
        .map(timeout -> Duration.between(now, timeout));
  }
}
