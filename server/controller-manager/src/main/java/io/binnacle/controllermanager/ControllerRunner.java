package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.Term;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs one controller on this server: creates it, reconciles its keys, and closes it at the end. A
/// controller without keys has no thread. [#stop] must follow [#start] without overlapping it; any
/// thread may call [#isIdle].
final class ControllerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerRunner.class);

  private static final Duration SYNC_LOG_INTERVAL = Duration.ofSeconds(30);
  private static final Duration RESTART_DELAY = Duration.ofSeconds(5);

  private final EnabledController enabled;
  private final ControllerDependencies dependencies;
  private final SharedInformerFactory informers;
  private final SubscriptionBarrier subscriptions;
  private final StandbyControllers standby;
  private final EventRecorder events;
  private final Term term;

  /// Null until the controller has started.
  private volatile @Nullable ControllerWorkers workers;

  /// Why the last attempt to start failed.
  private volatile Optional<String> startFailure = Optional.empty();

  private volatile boolean isSkipped;

  private @Nullable ControllerInstance started;

  ControllerRunner(
      EnabledController enabled,
      ControllerDependencies dependencies,
      SharedInformerFactory informers,
      SubscriptionBarrier subscriptions,
      StandbyControllers standby,
      EventRecorder events,
      Term term) {
    this.enabled = enabled;
    this.dependencies = dependencies;
    this.informers = informers;
    this.subscriptions = subscriptions;
    this.standby = standby;
    this.events = events;
    this.term = term;
  }

  /// Starts the controller. If it cannot start, tries again until interrupted, or until the term
  /// ends.
  void start() throws InterruptedException {
    String lastFailure = "";
    while (!term.hasEnded()) {
      try {
        startInstance();
        return;
      } catch (SpiException | RuntimeException | LinkageError e) {
        String cause = e instanceof SpiException ? String.valueOf(e.getMessage()) : e.toString();
        startFailure = Optional.of(cause);
        boolean isRepeated = e.toString().equals(lastFailure);
        lastFailure = e.toString();
        LOG.atLevel(isRepeated ? Level.DEBUG : startFailureLevel(e))
            .addKeyValue("controller", enabled.name())
            .addKeyValue("cause", cause)
            .log("cannot start a controller; retrying");
      } finally {
        subscriptions.subscribed(enabled.name());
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
    ControllerWorkers current = workers;
    return current == null ? startFailure.isPresent() || isSkipped : current.isIdle();
  }

  /// Returns why the controller is not running, while it tries to start again.
  Optional<String> startFailure() {
    return workers == null && !isSkipped ? startFailure : Optional.empty();
  }

  private void startInstance() throws SpiException, InterruptedException {
    Optional<ControllerInstance> prepared = standby.take(enabled.name());
    ControllerInstance instance =
        prepared.isPresent()
            ? prepared.get()
            : new ControllerInstance(enabled, dependencies, informers, term);

    Set<SharedInformer> usedInformers = instance.usedInformers();
    dependencies.metrics().register(enabled.name(), instance.queue()::state);
    try {
      instance.start(term);
      if (instance.disabledResource().isPresent()) {
        LOG.atInfo()
            .addKeyValue("controller", enabled.name())
            .addKeyValue("resource", instance.disabledResource().get().qualifiedResource())
            .log(
                "skipping a controller whose resource is disabled; to run it, enable the resource with --runtime-config"
                    + " and its gate with --feature-gates, in a Kubernetes version that has it");
        isSkipped = true;
        return;
      }
      subscriptions.subscribed(enabled.name());
      awaitSync(usedInformers);
      enabled.onStarted().accept(usedInformers.stream().map(SharedInformer::resource).toList());
      workers = startWorkers(instance);
      started = instance;
    } finally {
      if (started == null) {
        release(instance);
      }
    }
  }

  /// Stops the controller once the thread that runs [#start] has ended. An interrupt is passed on
  /// to that thread, since a controller that starts late must still be closed.
  void stopAfter(Thread start) throws InterruptedException {
    while (start.isAlive()) {
      try {
        start.join();
      } catch (InterruptedException late) {
        start.interrupt();
      }
    }
    stop();
  }

  /// Ends the reconciliations and closes the controller, if it has started.
  void stop() throws InterruptedException {
    ControllerWorkers current = workers;
    if (current == null || started == null) {
      return;
    }
    try {
      current.stop();
    } finally {
      release(started);
    }
  }

  private void release(ControllerInstance instance) {
    dependencies.metrics().unregister(enabled.name());
    instance.close();
  }

  /// An informer that is older than the term has synced, but may still lack the previous leader's
  /// last writes. The election has waited until the watch cache has them.
  private void awaitSync(Set<SharedInformer> usedInformers) throws InterruptedException {
    long interval = SYNC_LOG_INTERVAL.toNanos();
    for (SharedInformer informer : usedInformers) {
      CountDownLatch flushed = dependencies.flushInformer().apply(informer);
      while (!informer.awaitSync(interval) || !flushed.await(interval, TimeUnit.NANOSECONDS)) {
        LOG.atWarn()
            .addKeyValue("controller", enabled.name())
            .addKeyValue("resource", informer)
            .log("a controller is still waiting for the objects of a resource");
      }
    }
  }

  private ControllerWorkers startWorkers(ControllerInstance instance) {
    WriteExpectations expectations =
        new WriteExpectations(
            resource -> informers.find(resource).filter(instance.usedInformers()::contains));
    RecordingClient client =
        new RecordingClient(
            instance.client(), expectations, informers, events, enabled.eventComponent());
    ControllerWorkers created =
        new ControllerWorkers(
            enabled,
            instance.controller(),
            instance.queue(),
            expectations,
            client,
            term,
            dependencies.memory(),
            dependencies.time());
    created.start();
    return created;
  }
}
