package io.binnacle.controllers.scheduler.queue;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The pods that wait for a node, those with the highest priority first. Not thread-safe.
///
/// A pod for which no node was found waits for a change after which it may be schedulable. Then it
/// also waits for the end of its backoff, unless no other pod can be tried. In case a plugin
/// overlooks such a change, the pod is also retried after five minutes, as in kube-scheduler.
public final class SchedulingQueue {
  private static final Duration MAX_UNSCHEDULABLE = Duration.ofMinutes(5);

  /// Periodic retries rarely succeed, so they get only one turn in this many while other pods wait.
  private static final int TURNS_PER_PERIODIC_RETRY = 10;

  /// The pods for which a node can be looked for.
  private final TreeSet<QueuedPod> active = new TreeSet<>(QueuedPod.BY_PRIORITY);

  /// The pods whose backoff has not ended. They are tried earlier if no others are active.
  private final TreeSet<QueuedPod> backoff = new TreeSet<>(QueuedPod.BY_BACKOFF);

  /// The pods that are tried again after an error. They always wait for the end of their backoff.
  private final TreeSet<QueuedPod> failed = new TreeSet<>(QueuedPod.BY_BACKOFF);

  /// The pods that fit on no node until something changes, by their uids, the oldest first.
  private final Map<String, QueuedPod> unschedulable = new LinkedHashMap<>();

  /// The unschedulable pods that must not be tried at the moment, by their uids. The value says
  /// whether there was a change since after which they may be schedulable.
  private final Map<String, Boolean> held = new HashMap<>();

  private final Map<String, QueuedPod> byUid = new HashMap<>();
  private long nextPosition;
  private long turns;
  private final PodBackoff delays;

  public SchedulingQueue(PodBackoff delays) {
    this.delays = delays;
  }

  /// Adds a pod that has not been tried yet.
  public void add(PodInfo pod) {
    if (!byUid.containsKey(pod.uid())) {
      QueuedPod queued = QueuedPod.untried(pod, nextPosition++);
      byUid.put(pod.uid(), queued);
      active.add(queued);
    }
  }

  /// Returns the entry of a pod.
  public Optional<QueuedPod> find(String uid) {
    return Optional.ofNullable(byUid.get(uid));
  }

  /// Replaces a waiting pod by a newer version, which keeps its place.
  public void update(PodInfo pod) {
    QueuedPod before = byUid.get(pod.uid());
    if (before == null) {
      return;
    }
    QueuedPod after = before.with(pod);
    byUid.put(pod.uid(), after);
    if (unschedulable.replace(pod.uid(), after) == null) {
      for (TreeSet<QueuedPod> set : List.of(active, backoff, failed)) {
        if (set.remove(before)) {
          set.add(after);
        }
      }
    }
  }

  public void remove(String uid) {
    QueuedPod removed = byUid.remove(uid);
    if (removed != null) {
      unschedulable.remove(uid);
      held.remove(uid);
      active.remove(removed);
      backoff.remove(removed);
      failed.remove(removed);
    }
  }

  /// Removes the pod for which a node should be looked for next.
  public Optional<QueuedPod> poll(Instant now) {
    while (!failed.isEmpty() && !failed.first().backoffEnd().isAfter(now)) {
      active.add(failed.removeFirst());
    }
    while (!backoff.isEmpty() && !backoff.first().backoffEnd().isAfter(now)) {
      active.add(backoff.removeFirst());
    }
    if (!hasNext() || ++turns % TURNS_PER_PERIODIC_RETRY == 0) {
      Optional<QueuedPod> overdue =
          oldestUnschedulable().filter(queued -> !periodicRetry(queued).isAfter(now));
      if (overdue.isPresent()) {
        return take(overdue.get().pod().uid(), now);
      }
    }
    QueuedPod next = active.isEmpty() ? backoff.pollFirst() : active.pollFirst();
    if (next == null) {
      return Optional.empty();
    }
    byUid.remove(next.pod().uid());
    return Optional.of(next.tried(now));
  }

  /// Removes a pod before its turn, to try it together with another.
  public Optional<QueuedPod> take(String uid, Instant now) {
    Optional<QueuedPod> taken = find(uid).map(queued -> queued.tried(now));
    remove(uid);
    return taken;
  }

  private Optional<QueuedPod> oldestUnschedulable() {
    for (QueuedPod queued : unschedulable.values()) {
      if (!held.containsKey(queued.pod().uid())) {
        return Optional.of(queued);
      }
    }
    return Optional.empty();
  }

  private static Instant periodicRetry(QueuedPod queued) {
    return queued.lastAttempt().plus(MAX_UNSCHEDULABLE);
  }

  /// Returns when [#poll] next returns a failed or unschedulable pod even if nothing changes.
  public Optional<Instant> nextRetry() {
    Optional<Instant> periodic = oldestUnschedulable().map(SchedulingQueue::periodicRetry);
    if (failed.isEmpty()) {
      return periodic;
    }
    Instant backoffEnd = failed.first().backoffEnd();
    return Optional.of(periodic.filter(backoffEnd::isAfter).orElse(backoffEnd));
  }

  /// Whether [#poll] has a pod now. Pods that are retried after an error or periodically do not
  /// count.
  public boolean hasNext() {
    return !active.isEmpty() || !backoff.isEmpty();
  }

  /// Whether there are pods that wait for a change.
  public boolean hasUnschedulable() {
    return !unschedulable.isEmpty();
  }

  /// Adds a pod again for which no node was found.
  ///
  /// @param plugins the plugins that have rejected nodes
  public void addUnschedulable(QueuedPod pod, Set<String> plugins, Instant now) {
    QueuedPod queued = pod.rejected(plugins, nextPosition++, now, delays);
    byUid.put(pod.pod().uid(), queued);
    unschedulable.put(pod.pod().uid(), queued);
  }

  /// Keeps an unschedulable pod from being tried until [#release] is called.
  public void hold(String uid) {
    held.put(uid, false);
  }

  /// Lets a pod be tried as soon as it is released. Does nothing if it is not held.
  public void retryOnRelease(String uid) {
    held.replace(uid, true);
  }

  public boolean isHeld(String uid) {
    return held.containsKey(uid);
  }

  /// Lets a pod be tried again.
  ///
  /// @return whether it is tried now, because there was a change meanwhile after which it may be
  ///   schedulable
  public boolean release(String uid, Instant now) {
    Boolean hasChanged = held.remove(uid);
    QueuedPod queued = hasChanged != null && hasChanged ? unschedulable.get(uid) : null;
    if (queued != null) {
      activate(queued, now);
    }
    return queued != null;
  }

  /// Removes an unschedulable pod.
  public Optional<QueuedPod> takeUnschedulable(String uid) {
    Optional<QueuedPod> removed = Optional.ofNullable(unschedulable.get(uid));
    removed.ifPresent(_ -> remove(uid));
    return removed;
  }

  /// Adds a pod again after an error, to try it after a backoff.
  ///
  /// @return the end of the backoff
  public Instant addFailed(QueuedPod pod, Instant now) {
    QueuedPod queued = pod.failed(nextPosition++, now, delays);
    byUid.put(pod.pod().uid(), queued);
    failed.add(queued);
    return queued.backoffEnd();
  }

  /// Moves unschedulable pods to the active ones, or to those in backoff.
  ///
  /// @return these pods
  public List<QueuedPod> retry(Predicate<QueuedPod> condition, Instant now) {
    List<QueuedPod> retried = new ArrayList<>();
    for (QueuedPod queued : unschedulable.values()) {
      if (condition.test(queued) && held.replace(queued.pod().uid(), true) == null) {
        retried.add(queued);
      }
    }
    retried.forEach(queued -> activate(queued, now));
    return retried;
  }

  private void activate(QueuedPod queued, Instant now) {
    unschedulable.remove(queued.pod().uid());
    (queued.backoffEnd().isAfter(now) ? backoff : active).add(queued);
  }
}
