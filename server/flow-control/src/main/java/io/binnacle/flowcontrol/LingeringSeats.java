package io.binnacle.flowcontrol;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.ObjLongConsumer;

/// The ended requests whose consequences, such as watch events, still take their seats. Most writes
/// linger, so a timer is set only on demand. Guarded by the lock of the level.
final class LingeringSeats {
  private final Queue<Release> releases =
      new PriorityQueue<>((first, second) -> Long.signum(first.due - second.due));

  private static final class Release {
    final SeatRequest request;
    final long due;
    boolean hasTimer;

    Release(SeatRequest request, long due) {
      this.request = request;
      this.due = due;
    }
  }

  void add(SeatRequest request, long now) {
    releases.add(new Release(request, now + request.work.finalNanos()));
  }

  /// Removes the requests whose time is over, and passes on each with the end of that time.
  void releaseDue(long now, ObjLongConsumer<SeatRequest> free) {
    while (!releases.isEmpty() && releases.element().due - now <= 0) {
      Release release = releases.remove();
      free.accept(release.request, release.due);
    }
  }

  /// Runs an action when the next seats are due, unless that is arranged already.
  void wakeAtNext(long now, DelayedExecutor timers, Runnable action) {
    Release next = releases.peek();
    if (next != null && !next.hasTimer) {
      next.hasTimer = true;
      timers.runAfter(next.due - now, action);
    }
  }
}
