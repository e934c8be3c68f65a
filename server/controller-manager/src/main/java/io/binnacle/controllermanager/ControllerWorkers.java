package io.binnacle.controllermanager;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.controllermanager.fence.Term;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.threads.OnDemandThreads;
import io.binnacle.threads.WorkPriority;
import java.time.Duration;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles the keys of a controller, each as soon as it is ready and the controller's limit of
/// workers allows. Thread-safe.
final class ControllerWorkers {
  /// Administrators know the messages about controllers under this name.
  private static final Logger LOG = LoggerFactory.getLogger(ControllerRunner.class);

  private static final Duration PAUSE_CHECK_INTERVAL = Duration.ofSeconds(2);

  /// How long a reconciliation may go on when the controller must end.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  /// The number of failures in a row at which they are logged; they are logged again each time the
  /// number doubles.
  private static final int FAILURES_TO_LOG = 8;

  private final EnabledController enabled;
  private final Controller controller;
  private final WorkQueue queue;
  private final WriteExpectations expectations;
  private final RecordingClient client;
  private final Term term;
  private final MemoryBudget memory;
  private final OnDemandThreads threads;

  ControllerWorkers(
      EnabledController enabled,
      Controller controller,
      WorkQueue queue,
      WriteExpectations expectations,
      RecordingClient client,
      Term term,
      MemoryBudget memory,
      ServerTime time) {
    this.enabled = enabled;
    this.controller = controller;
    this.queue = queue;
    this.expectations = expectations;
    this.client = client;
    this.term = term;
    this.memory = memory;
    int workers = controller.workers();
    queue.setWorkers(workers);
    queue.setFirstRetry(controller.firstRetryDelay());
    this.threads = new OnDemandThreads(enabled.name(), workers, time::asWork, this::reconcileNext);
  }

  void start() {
    queue.onReady(threads::signal);
  }

  /// Whether all keys are reconciled, also those that the controller's own writes caused.
  boolean isIdle() throws InterruptedException {
    OptionalLong taken = queue.takenKeysIfIdle();
    return taken.isPresent()
        && expectations.awaitReceived()
        && queue.takenKeysIfIdle().equals(taken);
  }

  /// Lets the reconciliations in progress finish. After [#GRACE_PERIOD], interrupts them and
  /// rejects their writes.
  void stop() throws InterruptedException {
    queue.close();
    threads.close();
    try {
      threads.awaitEnd(GRACE_PERIOD);
    } finally {
      client.endWrites();
      threads.interrupt();
    }
    if (!threads.awaitEnd(GRACE_PERIOD)) {
      LOG.atWarn()
          .addKeyValue("controller", enabled.name())
          .log("a controller did not stop its reconciliations in time; rejecting their writes");
    }
  }

  private void reconcileNext() {
    if (!term.hasEnded()) {
      queue.poll().ifPresent(this::reconcileInTurn);
    }
  }

  private void reconcileInTurn(ObjectKey key) {
    WorkPriority priority = queue.priorityOf(key);
    priority.giveWay();
    // A key of the backlog that causes a request has turned out to be real work.
    (priority == WorkPriority.BACKLOG ? WorkPriority.BACKGROUND : priority)
        .run(() -> reconcileOrRetry(key));
  }

  private void reconcileOrRetry(ObjectKey key) {
    try {
      reconcile(key);
    } catch (SpiException
        | RuntimeException
        | LinkageError
        | AssertionError
        | StackOverflowError e) {
      // After the term, failures are expected, and the new leader does the work.
      if (!term.hasEnded()) {
        logFailure(enabled.name(), key, e, queue.retry(key));
      }
    } catch (InterruptedException e) {
      // The queue is closed, unless the controller has interrupted itself.
      queue.retry(key);
      Thread.currentThread().interrupt();
    } catch (Error fatal) {
      // An embedded server outlives the error, and nobody else could take the key.
      queue.retry(key);
      throw fatal;
    }
  }

  private void reconcile(ObjectKey key) throws SpiException, InterruptedException {
    if (!expectations.awaitReceived()) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE, "NOT_SYNCED", "the informers lag behind the controller's writes");
    }

    Result result =
        enabled.isPaused().getAsBoolean()
            ? new Result.Again(PAUSE_CHECK_INTERVAL)
            : ReconcileMemory.reconcile(memory, controller, key, client);
    queue.finish(key);
    switch (result) {
      case Result.Done() -> {}
      case Result.Again(Duration after) when PeriodicKeys.isPeriodic(enabled.name(), key, after) ->
          queue.addPeriodic(key, after);
      case Result.Again(Duration after) -> queue.addAfter(key, after);
      case Result.GiveUp(String why) ->
          LOG.atDebug()
              .addKeyValue("controller", enabled.name())
              .addKeyValue("key", key)
              .addKeyValue("reason", why)
              .log("a controller stopped retrying an object until something changes");
    }
  }

  /// @param count how often the key has failed in a row
  static void logFailure(String controller, ObjectKey key, Throwable failure, int count) {
    if (PluginFailureLog.hasReported(failure)) {
      return;
    }
    // The API also responds with status 500 to errors of other servers, such as admission webhooks.
    boolean isExpected =
        failure instanceof ControllerClient.ApiFailure
            || failure instanceof ApiException
            || (failure instanceof SpiException known && known.kind() != ErrorKind.INTERNAL);
    if (!isExpected) {
      LOG.atLevel(ShutdownLogging.failureLevel())
          .setCause(failure)
          .addKeyValue("controller", controller)
          .addKeyValue("key", key)
          .log("a controller failed to reconcile an object; retrying");
    } else if (count >= FAILURES_TO_LOG && Integer.bitCount(count) == 1) {
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("controller", controller)
          .addKeyValue("key", key)
          .addKeyValue("attempts", count)
          .addKeyValue("cause", failure.getMessage())
          .log("a controller cannot reconcile an object; retrying");
    }
  }
}
