package io.binnacle.controllers.scheduler.queue;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;

/// A pod that waits for a node.
///
/// @param position increases with each pod that is added, so that older pods come first
/// @param attempts how often the scheduler looked for a node
/// @param lastAttempt when it last did; [Instant#EPOCH] if never
/// @param rejectedBy the plugins that have rejected nodes in the last attempt; empty if it failed
///   otherwise
public record QueuedPod(
    PodInfo pod, long position, int attempts, Instant lastAttempt, Set<String> rejectedBy) {
  private static final int MAX_BACKOFF_SECONDS = 10;

  /// The pod with the highest priority first, then the oldest.
  static final Comparator<QueuedPod> BY_PRIORITY =
      Comparator.comparingInt((QueuedPod queued) -> queued.pod().priority())
          .reversed()
          .thenComparingLong(QueuedPod::position);

  /// The pod that may be tried again first.
  static final Comparator<QueuedPod> BY_BACKOFF =
      Comparator.comparing(QueuedPod::backoffEnd).thenComparing(BY_PRIORITY);

  public QueuedPod {
    rejectedBy = Set.copyOf(rejectedBy);
  }

  /// Returns the entry with a newer version of its pod.
  public QueuedPod with(PodInfo updated) {
    return new QueuedPod(updated, position, attempts, lastAttempt, rejectedBy);
  }

  QueuedPod tried(Instant now) {
    return new QueuedPod(pod, position, attempts + 1, now, Set.of());
  }

  QueuedPod rejected(Set<String> plugins, long newPosition) {
    return new QueuedPod(pod, newPosition, attempts, lastAttempt, plugins);
  }

  /// When the pod should be tried again at the earliest: after 1, 2, 4, 8 seconds, then always 10.
  Instant backoffEnd() {
    return attempts == 0
        ? lastAttempt
        : lastAttempt.plus(
            Duration.ofSeconds(Math.min(1L << Math.min(attempts - 1, 10), MAX_BACKOFF_SECONDS)));
  }
}
