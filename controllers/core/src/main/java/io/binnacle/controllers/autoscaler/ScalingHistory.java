package io.binnacle.controllers.autoscaler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;

/// The recent recommendations of an autoscaler, and its recent changes of the number of replicas.
/// Confined to one thread at a time.
final class ScalingHistory {
  /// The longest stabilization window that an autoscaler can have.
  private static final Duration MAX_WINDOW = Duration.ofHours(1);

  private final Duration retention;
  private final Deque<Entry> recommendations = new ArrayDeque<>();
  private final Deque<Entry> changes = new ArrayDeque<>();

  /// A recommended number of replicas, or by how many their number has changed.
  private record Entry(Instant time, int number) {}

  /// @param defaultWindow the default stabilization window
  ScalingHistory(Duration defaultWindow) {
    this.retention = defaultWindow.compareTo(MAX_WINDOW) > 0 ? defaultWindow : MAX_WINDOW;
  }

  /// Adds the current number of replicas as the first recommendation, so that a new autoscaler does
  /// not remove pods immediately.
  void initialize(int current, Instant now) {
    if (recommendations.isEmpty()) {
      recommend(current, now);
    }
  }

  void recommend(int replicas, Instant now) {
    add(recommendations, new Entry(now, replicas));
  }

  void change(int before, int after, Instant now) {
    add(changes, new Entry(now, after - before));
  }

  private void add(Deque<Entry> entries, Entry entry) {
    Instant oldest = entry.time().minus(retention);
    while (!entries.isEmpty() && entries.getFirst().time().isBefore(oldest)) {
      entries.removeFirst();
    }
    entries.addLast(entry);
  }

  /// Returns the recommendations since a time.
  IntStream recommendedSince(Instant start) {
    return recommendations.stream()
        .filter(entry -> entry.time().isAfter(start))
        .mapToInt(Entry::number);
  }

  /// Returns by how many replicas the number has grown since a time; negative if it has shrunk.
  int changeSince(Instant start) {
    return changes.stream()
        .filter(entry -> entry.time().isAfter(start))
        .mapToInt(Entry::number)
        .sum();
  }
}
