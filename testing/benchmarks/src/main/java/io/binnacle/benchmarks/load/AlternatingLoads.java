package io.binnacle.benchmarks.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/// Lets the loads of several servers take turns, so that only one runs at a time. The speed of a
/// virtual machine changes within a minute: only what is measured close together gives a ratio.
final class AlternatingLoads {
  /// What the loads wait for, in the order of their turns. Used by the load whose turn it is.
  private final Deque<Semaphore> waiting = new ArrayDeque<>();

  private AlternatingLoads() {}

  interface Load<T> {
    /// @param pass gives each of the other loads a turn, and returns when this one's next begins
    T run(Runnable pass) throws Exception;
  }

  /// Runs each load on a thread of its own, and returns their results in the same order.
  static <T> List<T> run(ExecutorService threads, List<Load<T>> loads) throws InterruptedException {
    AlternatingLoads turns = new AlternatingLoads();
    List<Future<T>> running = new ArrayList<>();
    for (Load<T> load : loads) {
      Semaphore turn = new Semaphore(0);
      turns.waiting.add(turn);
      running.add(threads.submit(() -> turns.runInTurns(load, turn)));
    }
    turns.beginNext();
    List<T> results = new ArrayList<>();
    try {
      for (Future<T> load : running) {
        results.add(load.get());
      }
      return results;
    } catch (ExecutionException e) {
      running.forEach(load -> load.cancel(/* mayInterruptIfRunning= */ true));
      throw new IllegalStateException(e.getCause());
    }
  }

  private <T> T runInTurns(Load<T> load, Semaphore turn) throws Exception {
    turn.acquireUninterruptibly();
    try {
      return load.run(
          () -> {
            waiting.add(turn);
            beginNext();
            turn.acquireUninterruptibly();
          });
    } finally {
      beginNext();
    }
  }

  private void beginNext() {
    if (!waiting.isEmpty()) {
      waiting.remove().release();
    }
  }
}
