package io.binnacle.controllermanager.time;

import io.binnacle.kernel.time.ServerTime;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Runs each task on a virtual thread. Thread-safe.
///
/// @param time the server's time, which counts the running tasks as work
public record VirtualThreadScope(ServerTime time) implements TaskScope {
  @Override
  public void run(Work work) throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        work.run(task -> threads.execute(time.asWork(task)));
      } catch (InterruptedException ended) {
        threads.shutdownNow();
        throw ended;
      }
    }
  }
}
