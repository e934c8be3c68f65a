package io.binnacle.server.bootstrap;

import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.spi.SpiException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs the steps of an [ObjectReconciler] concurrently, each on a virtual thread, and returns when
/// all have ended. Thread-safe.
final class ConcurrentSteps implements ObjectReconciler.ParallelSteps {
  @Override
  public void run(List<ObjectReconciler.Step> steps) throws SpiException, InterruptedException {
    if (steps.size() == 1) {
      steps.getFirst().run();
      return;
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        List<Future<?>> running = new ArrayList<>();
        for (ObjectReconciler.Step step : steps) {
          running.add(
              threads.submit(
                  () -> {
                    step.run();
                    return null;
                  }));
        }
        for (Future<?> future : running) {
          future.get();
        }
      } catch (ExecutionException e) {
        threads.shutdownNow();
        if (e.getCause() instanceof SpiException failed) {
          throw failed;
        }
        throw new IllegalStateException(e.getCause());
      } catch (InterruptedException e) {
        threads.shutdownNow();
        throw e;
      }
    }
  }
}
