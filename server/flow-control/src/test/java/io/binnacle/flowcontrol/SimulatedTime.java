package io.binnacle.flowcontrol;

import java.util.Comparator;
import java.util.PriorityQueue;

/// A time that a test advances. Actions run at their moment, in the order in which they are due.
final class SimulatedTime implements DelayedExecutor {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final PriorityQueue<Action> actions =
      new PriorityQueue<>(Comparator.comparingLong(Action::due).thenComparingLong(Action::number));

  private long now;
  private long number;

  private record Action(long due, long number, Runnable run) {}

  long nanoTime() {
    return now;
  }

  long millis() {
    return now / NANOS_PER_MILLI;
  }

  @Override
  public void runAfter(long nanos, Runnable action) {
    actions.add(new Action(now + nanos, number++, action));
  }

  void afterMillis(long millis, Runnable action) {
    runAfter(millis * NANOS_PER_MILLI, action);
  }

  void advanceMillis(long millis) {
    long end = now + millis * NANOS_PER_MILLI;
    while (!actions.isEmpty() && actions.peek().due() <= end) {
      Action next = actions.remove();
      now = next.due();
      next.run().run();
    }
    now = end;
  }
}
