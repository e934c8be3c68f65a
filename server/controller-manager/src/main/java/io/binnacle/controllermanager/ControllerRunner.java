package io.binnacle.controllermanager;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.controllermanager.fence.Term;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs one controller on this server: creates it, starts its workers, and closes it at the end.
/// Confined to the thread that calls [#run], which owns the workers; any thread may call [#isIdle].
final class ControllerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerRunner.class);
  private static final GroupVersionResource SERVICE_ACCOUNTS =
      GroupVersionResource.core("serviceaccounts");
  private static final String SERVICE_ACCOUNT = "system:serviceaccount:";
  private static final Duration SYNC_LOG_INTERVAL = Duration.ofSeconds(30);

  private static final Duration PAUSE_CHECK_INTERVAL = Duration.ofSeconds(2);

  /// How long a reconciliation may go on when the controller must end.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  private static final Duration RESTART_DELAY = Duration.ofSeconds(5);

  /// The number of failures in a row at which they are logged; they are logged again each time the
  /// number doubles.
  private static final int FAILURES_TO_LOG = 8;

  private final EnabledController enabled;
  private final ControllerDependencies dependencies;
  private final SharedInformerFactory informers;
  private final EventRecorder events;
  private final Term term;

  /// Null until the workers run.
  private volatile @Nullable Work work;

  private volatile boolean hasFailedToStart;
  private volatile boolean isSkipped;

  private record Work(WorkQueue queue, WriteExpectations expectations) {}

  ControllerRunner(
      EnabledController enabled,
      ControllerDependencies dependencies,
      SharedInformerFactory informers,
      EventRecorder events,
      Term term) {
    this.enabled = enabled;
    this.dependencies = dependencies;
    this.informers = informers;
    this.events = events;
    this.term = term;
  }

  /// Runs the controller until interrupted, or until the term ends. If it cannot start, tries
  /// again.
  void run() throws InterruptedException {
    String lastFailure = "";
    while (!term.hasEnded()) {
      try {
        runInstance();
        if (isSkipped) {
          return;
        }
      } catch (SpiException | RuntimeException | LinkageError e) {
        hasFailedToStart = true;
        boolean isRepeated = e.toString().equals(lastFailure);
        lastFailure = e.toString();
        LOG.atLevel(isRepeated ? Level.DEBUG : startFailureLevel(e))
            .addKeyValue("controller", enabled.name())
            .addKeyValue("cause", e.toString())
            .log("cannot start a controller; retrying");
      }
      dependencies.time().pause(RESTART_DELAY);
    }
  }

  private Level startFailureLevel(Throwable failure) {
    if (term.hasEnded() || Thread.currentThread().isInterrupted()) {
      return Level.DEBUG;
    }
    boolean mayPass =
        failure instanceof SpiException known
            && known.kind() != ErrorKind.CALLER
            && known.kind() != ErrorKind.INTERNAL;
    return mayPass ? Level.WARN : Level.ERROR;
  }

  /// Whether the controller has reconciled all that it found, and what its own writes caused, or
  /// does not run.
  boolean isIdle() throws InterruptedException {
    Work current = work;
    if (current == null) {
      return hasFailedToStart || isSkipped;
    }
    OptionalLong taken = current.queue().takenKeysIfIdle();
    return taken.isPresent()
        && current.expectations().awaitReceived()
        && current.queue().takenKeysIfIdle().equals(taken);
  }

  private void runInstance() throws SpiException, InterruptedException {
    Set<SharedInformer> usedInformers = ConcurrentHashMap.newKeySet();
    Controller controller =
        enabled.creator().create(resource -> useInformer(usedInformers, resource), term);
    WorkQueue queue =
        new WorkQueue(
            dependencies.metrics().recorder(enabled.name()),
            dependencies.time(),
            key -> isUrgent(controller, key));
    List<Runnable> subscriptions = new ArrayList<>();
    dependencies.metrics().register(enabled.name(), queue::state);
    try {
      createServiceAccount();
      if (controller instanceof BootstrapObjects objects) {
        dependencies.bootstrap().create(objects, term);
      }
      controller.setQueue(queue);
      if (controller instanceof Lifecycle lifecycle) {
        lifecycle.start();
      }
      List<ChangeTrigger> triggers = controller.changeTriggers();
      if (!triggers.isEmpty() && enabled.isSkippedFor().test(triggers.getFirst().resource())) {
        LOG.atInfo()
            .addKeyValue("controller", enabled.name())
            .addKeyValue("resource", triggers.getFirst().resource().qualifiedResource())
            .log(
                "skipping a controller whose resource is disabled; to run it, enable the resource with --runtime-config"
                    + " and its gate with --feature-gates, in a Kubernetes version that has it");
        isSkipped = true;
        return;
      }
      for (ChangeTrigger trigger : triggers) {
        subscriptions.add(
            useInformer(usedInformers, trigger.resource()).subscribe(trigger.keys(), queue));
      }
      awaitSync(usedInformers);
      enabled
          .onStarted()
          .accept(controller, usedInformers.stream().map(SharedInformer::resource).toList());
      runWorkers(controller, queue, usedInformers);
    } finally {
      subscriptions.forEach(Runnable::run);
      queue.close();
      dependencies.metrics().unregister(enabled.name());
      if (controller instanceof Lifecycle lifecycle) {
        close(lifecycle);
      }
    }
  }

  private static boolean isUrgent(Controller controller, ObjectKey key) {
    try {
      return controller.isUrgent(key);
    } catch (RuntimeException | LinkageError | AssertionError defect) {
      // The plugin's boundary has logged it, and the key must still be reconciled.
      return false;
    }
  }

  /// Closes a controller. Its failure must not replace the interrupt that ends this thread.
  private void close(Lifecycle controller) {
    try {
      controller.close();
    } catch (RuntimeException defect) {
      LOG.atLevel(PluginFailureLog.hasReported(defect) ? Level.DEBUG : Level.WARN)
          .setCause(defect)
          .addKeyValue("controller", enabled.name())
          .log("cannot close a controller");
    }
  }

  private SharedInformer useInformer(
      Set<SharedInformer> usedInformers, GroupVersionResource resource) {
    SharedInformer informer = informers.get(resource);
    usedInformers.add(informer);
    return informer;
  }

  /// Creates the service account of the controller, so that its rights can be seen and bound like
  /// those of any client.
  private void createServiceAccount() throws SpiException {
    String user = enabled.user().name();
    if (!user.startsWith(SERVICE_ACCOUNT)) {
      return;
    }
    String[] account = user.substring(SERVICE_ACCOUNT.length()).split(":", 2);
    ObjectKey key = new ObjectKey(account[0], account[1]);
    if (dependencies.self().get(SERVICE_ACCOUNTS, key).isPresent()) {
      return;
    }
    try {
      var _ =
          dependencies
              .clients()
              .asServer(term)
              .create(
                  SERVICE_ACCOUNTS,
                  key.namespace(),
                  ObjectValue.builder()
                      .put("kind", "ServiceAccount")
                      .put("apiVersion", "v1")
                      .put("metadata", ObjectValue.of("name", Value.of(key.name())))
                      .build());
    } catch (ControllerClient.ApiFailure e) {
      if (e.kind() != ErrorKind.CONFLICT) {
        throw e;
      }
    }
  }

  private void awaitSync(Set<SharedInformer> usedInformers) throws InterruptedException {
    for (SharedInformer informer : usedInformers) {
      while (!informer.awaitSync(SYNC_LOG_INTERVAL.toNanos())) {
        LOG.atWarn()
            .addKeyValue("controller", enabled.name())
            .addKeyValue("resource", informer)
            .log("a controller is still waiting for the objects of a resource");
      }
    }
  }

  /// Reconciles keys until interrupted.
  private void runWorkers(Controller controller, WorkQueue queue, Set<SharedInformer> usedInformers)
      throws InterruptedException {
    WriteExpectations expectations =
        new WriteExpectations(resource -> informers.find(resource).filter(usedInformers::contains));
    RecordingClient client =
        new RecordingClient(
            dependencies.clients().asUser(enabled.user(), enabled.fieldManager(), term),
            expectations,
            informers,
            events,
            enabled.eventComponent());
    work = new Work(queue, expectations);
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < controller.workers(); i++) {
      workers.add(
          Thread.ofVirtual()
              .name(enabled.name() + "-" + i)
              .start(
                  dependencies
                      .time()
                      .asWork(() -> reconcileKeys(controller, queue, expectations, client))));
    }
    try {
      for (Thread worker : workers) {
        dependencies.time().join(worker);
      }
    } finally {
      stopWorkers(queue, workers, client);
    }
  }

  private void stopWorkers(WorkQueue queue, List<Thread> workers, RecordingClient client) {
    // The interrupt that ends the controller must not interrupt this wait.
    boolean interrupted = Thread.interrupted();
    queue.close();
    try {
      awaitWorkers(workers);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    client.endWrites();
    workers.forEach(Thread::interrupt);
    try {
      awaitWorkers(workers);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (workers.stream().anyMatch(Thread::isAlive)) {
      LOG.atWarn()
          .addKeyValue("controller", enabled.name())
          .log("a controller did not stop its reconciliations in time; rejecting their writes");
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Waits until all workers have ended, but no longer than [#GRACE_PERIOD].
  private static void awaitWorkers(List<Thread> workers) throws InterruptedException {
    long end = System.nanoTime() + GRACE_PERIOD.toNanos();
    for (Thread worker : workers) {
      var _ = worker.join(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
    }
  }

  private void reconcileKeys(
      Controller controller,
      WorkQueue queue,
      WriteExpectations expectations,
      ControllerClient client) {
    try {
      while (true) {
        ObjectKey key = queue.take();
        if (term.hasEnded()) {
          return;
        }
        try {
          reconcile(controller, key, queue, expectations, client);
        } catch (SpiException
            | RuntimeException
            | LinkageError
            | AssertionError
            | StackOverflowError e) {
          if (term.hasEnded()) {
            // The failure is expected, and the new leader does the work.
            return;
          }
          logFailure(enabled.name(), key, e, queue.retry(key));
        }
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private void reconcile(
      Controller controller,
      ObjectKey key,
      WorkQueue queue,
      WriteExpectations expectations,
      ControllerClient client)
      throws SpiException, InterruptedException {
    if (!expectations.awaitReceived()) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE, "NOT_SYNCED", "the informers lag behind the controller's writes");
    }
    Result result =
        enabled.isPaused().getAsBoolean()
            ? new Result.Again(PAUSE_CHECK_INTERVAL)
            : ReconcileMemory.reconcile(controller, key, client);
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
