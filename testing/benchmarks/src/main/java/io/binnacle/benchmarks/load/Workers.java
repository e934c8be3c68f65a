package io.binnacle.benchmarks.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs the clients of a load at the same time.
public final class Workers {
  private Workers() {}

  public interface Task {
    void run(int number) throws InterruptedException;
  }

  /// Runs the task with each number below `count` on a thread of its own, and waits for all.
  ///
  /// @throws IllegalStateException if one has failed
  public static void run(Thread.Builder kind, int count, Task task) throws InterruptedException {
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(kind.factory())) {
      List<Future<?>> workers = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        int number = i;
        workers.add(
            threads.submit(
                () -> {
                  task.run(number);
                  return true;
                }));
      }
      for (Future<?> worker : workers) {
        worker.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }
}
