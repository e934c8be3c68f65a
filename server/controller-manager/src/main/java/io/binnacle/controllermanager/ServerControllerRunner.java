package io.binnacle.controllermanager;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.controllermanager.time.VirtualThreadScope;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.threads.OnDemandThreads;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;

/// Runs the API server's own controllers, each on a [WorkQueue]. Thread-safe.
public final class ServerControllerRunner {
  /// Only a limit: starting the thread of a key does not block.
  private static final Duration DISPATCH_TIMEOUT = Duration.ofSeconds(10);

  private final WorkQueueMetrics metrics;
  private final ServerTime time;

  public ServerControllerRunner(WorkQueueMetrics metrics, ServerTime time) {
    this.metrics = metrics;
    this.time = time;
  }

  /// Runs a controller until interrupted.
  ///
  /// @param name the name of the controller in logs and in the `workqueue_*` metrics
  public void run(String name, ServerController controller) throws InterruptedException {
    run(name, controller, new VirtualThreadScope(time));
  }

  /// Does the same with the threads of a given scope.
  public void run(String name, ServerController controller, TaskScope scope)
      throws InterruptedException {
    scope.run(
        threads -> {
          WorkQueue queue = new WorkQueue(metrics.recorder(name), time);
          metrics.register(name, queue::state);
          OnDemandThreads dispatcher =
              new OnDemandThreads(
                  name, 1, time::asWork, () -> dispatch(name, controller, queue, threads));
          try {
            controller.subscribe(queue);
            queue.onReady(dispatcher::signal);
            while (true) {
              // Not a delayed key: advancing a test's clock by a day would stop at every resync.
              time.pause(controller.resync(queue));
            }
          } catch (SpiException e) {
            throw new IllegalStateException("cannot start the controller " + name, e);
          } finally {
            queue.close();
            dispatcher.close();
            metrics.unregister(name);
            dispatcher.awaitEnd(DISPATCH_TIMEOUT);
          }
        });
  }

  /// Gives each key a thread, so that a server or webhook that hangs delays no other key.
  private static void dispatch(
      String name, ServerController controller, WorkQueue queue, TaskScope.TaskStarter threads) {
    try {
      queue.poll().ifPresent(key -> threads.start(() -> reconcile(name, controller, queue, key)));
    } catch (RejectedExecutionException stopped) {
      // A second interrupt has ended the scope without waiting for this thread.
    }
  }

  private static void reconcile(
      String name, ServerController controller, WorkQueue queue, ObjectKey key) {
    try {
      switch (controller.reconcile(key)) {
        case DONE -> queue.finish(key);
        case RETRY -> queue.retry(key);
      }
    } catch (ApiException rejected) {
      // Not a bug, so it is logged only if it persists.
      SpiException failure =
          new SpiException(ErrorKind.UNAVAILABLE, "API", rejected.status().message(), rejected);
      ControllerWorkers.logFailure(name, key, failure, queue.retry(key));
    } catch (SpiException | RuntimeException | LinkageError | StackOverflowError e) {
      ControllerWorkers.logFailure(name, key, e, queue.retry(key));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (Error fatal) {
      // An embedded server outlives the error, and nobody else could take the key.
      queue.retry(key);
      throw fatal;
    }
  }
}
