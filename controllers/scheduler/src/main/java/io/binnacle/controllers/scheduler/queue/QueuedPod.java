package io.binnacle.controllers.scheduler.queue;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;

/// A pod that waits for a node.
///
/// @param position increases with each pod that is added, so that older pods come first
/// @param rejections how many attempts found no node
/// @param errors how many attempts in a row failed with an error
/// @param lastAttempt when the last attempt started; [Instant#EPOCH] if there was none
/// @param backoffEnd when the pod should be tried again at the earliest
/// @param rejectedBy the plugins that have rejected nodes in the last attempt; empty if it failed
///   otherwise
public record QueuedPod(
    PodInfo pod,
    long position,
    int rejections,
    int errors,
    Instant lastAttempt,
    Instant backoffEnd,
    Set<String> rejectedBy) {
  /// The pod with the highest priority first, then the oldest.
  static final Comparator<QueuedPod> BY_PRIORITY =
      Comparator.comparingInt((QueuedPod queued) -> queued.pod().priority())
          .reversed()
          .thenComparingLong(QueuedPod::position);

  /// The pod that may be tried again first.
  static final Comparator<QueuedPod> BY_BACKOFF =
      Comparator.comparing(QueuedPod::backoffEnd).thenComparing(BY_PRIORITY);

  public QueuedPod {
    rejectedBy = HashTables.setOf(rejectedBy);
  }

  static QueuedPod untried(PodInfo pod, long position) {
    return new QueuedPod(pod, position, 0, 0, Instant.EPOCH, Instant.EPOCH, Set.of());
  }

  /// Returns the entry with a newer version of its pod.
  public QueuedPod with(PodInfo updated) {
    return new QueuedPod(
        updated, position, rejections, errors, lastAttempt, backoffEnd, rejectedBy);
  }

  QueuedPod tried(Instant now) {
    return new QueuedPod(pod, position, rejections, errors, now, backoffEnd, Set.of());
  }

  QueuedPod rejected(Set<String> plugins, long newPosition, Instant now, PodBackoff backoff) {
    Instant end = now.plus(backoff.after(rejections + 1));
    return new QueuedPod(pod, newPosition, rejections + 1, 0, lastAttempt, end, plugins);
  }

  QueuedPod failed(long newPosition, Instant now, PodBackoff backoff) {
    Instant end = now.plus(backoff.after(errors + 1));
    return new QueuedPod(pod, newPosition, rejections, errors + 1, lastAttempt, end, Set.of());
  }
}
