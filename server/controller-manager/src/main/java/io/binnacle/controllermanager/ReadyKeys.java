package io.binnacle.controllermanager;

import io.binnacle.spi.model.ObjectKey;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The keys of a [WorkQueue] that wait for a worker, and their order: urgent keys, then the keys of
/// changes, then the backlog of keys that were only queued because their objects existed when the
/// controller started. Guarded by the lock of the queue.
final class ReadyKeys {
  /// The backlog gets one of this many turns, so that it ends however many changes there are.
  static final int TURNS_PER_BACKLOG_KEY = 4;

  private final Predicate<ObjectKey> isUrgent;

  // Each map has its keys in order, with the time at which they were added.
  private final LinkedHashMap<ObjectKey, Long> urgent = new LinkedHashMap<>();
  private final LinkedHashMap<ObjectKey, Long> changed = new LinkedHashMap<>();
  private final LinkedHashMap<ObjectKey, Long> backlog = new LinkedHashMap<>();

  /// The keys from the backlog that workers have.
  private final Set<ObjectKey> takenFromBacklog = new HashSet<>();

  private int workers = 1;
  private int turnsSinceBacklog;

  ReadyKeys(Predicate<ObjectKey> isUrgent) {
    this.isUrgent = isUrgent;
  }

  void setWorkers(int workers) {
    this.workers = workers;
  }

  /// Adds the key of a change, or moves it out of the backlog.
  ///
  /// @return false if it was waiting already
  boolean add(ObjectKey key, long now) {
    if (isWaitingAhead(key)) {
      return false;
    }
    Long added = backlog.remove(key);
    (isUrgent.test(key) ? urgent : changed).put(key, added == null ? now : added);
    return added == null;
  }

  /// @return false if the key was waiting already
  boolean addToBacklog(ObjectKey key, long now) {
    return !isWaitingAhead(key)
        && (isUrgent.test(key) ? urgent : backlog).putIfAbsent(key, now) == null;
  }

  /// Whether a key is waiting, and not in the backlog.
  boolean isWaitingAhead(ObjectKey key) {
    return changed.containsKey(key) || urgent.containsKey(key);
  }

  /// Whether [#take] would return a key.
  boolean hasNext() {
    return !urgent.isEmpty() || !changed.isEmpty() || mayTakeFromBacklog();
  }

  /// A long backlog leaves one worker free, so that a change finds it at once.
  private boolean mayTakeFromBacklog() {
    int limit = backlog.size() > workers ? Math.max(1, workers - 1) : workers;
    return !backlog.isEmpty() && takenFromBacklog.size() < limit;
  }

  /// Removes the next key, and returns it with the time at which it was added.
  Optional<Map.Entry<ObjectKey, Long>> take() {
    if (!urgent.isEmpty()) {
      return Optional.of(urgent.pollFirstEntry());
    }
    if (mayTakeFromBacklog()
        && (changed.isEmpty() || ++turnsSinceBacklog >= TURNS_PER_BACKLOG_KEY)) {
      turnsSinceBacklog = 0;
      Map.Entry<ObjectKey, Long> next = Objects.requireNonNull(backlog.pollFirstEntry());
      takenFromBacklog.add(next.getKey());
      return Optional.of(next);
    }
    return Optional.ofNullable(changed.pollFirstEntry());
  }

  /// Notes that a worker has given a key back.
  void release(ObjectKey key) {
    takenFromBacklog.remove(key);
  }

  int size() {
    return urgent.size() + changed.size() + backlog.size();
  }

  void clear() {
    urgent.clear();
    changed.clear();
    backlog.clear();
  }
}
