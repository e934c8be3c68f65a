package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.TermKey;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the enabled controllers while this server holds their Leases. Thread-safe.
public final class ControllerManager {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerManager.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(2);
  private static final String LEASE_PATH =
      "/apis/coordination.k8s.io/v1/namespaces/" + ControllerLease.NAMESPACE + "/leases/";

  private final ControllerDependencies dependencies;
  private final StoreLeadership leadership;
  private final TermKey.Candidate candidate;
  private final Map<String, List<EnabledController>> controllersByLease = new LinkedHashMap<>();
  private final Map<String, ControllerLease> leases = new LinkedHashMap<>();
  private final Map<String, ControllerRunner> runnersByName = new ConcurrentHashMap<>();
  private final SubscriptionBarrier subscriptions;
  private final SharedInformerFactory informers;
  private final StandbyControllers standby;
  private final EventRecorder events;

  /// @param identity this server's name in Leases, which stays the same when it restarts
  public ControllerManager(
      List<EnabledController> controllers,
      ControllerDependencies dependencies,
      StoreLeadership leadership,
      TermKey.Candidate candidate,
      String identity) {
    this.dependencies = dependencies;
    this.leadership = leadership;
    this.candidate = candidate;
    this.subscriptions = new SubscriptionBarrier(controllers.size());
    this.informers =
        new SharedInformerFactory(dependencies.informerSource(), subscriptions::awaitSubscribed);
    this.standby = new StandbyControllers(controllers, dependencies, informers, subscriptions);
    this.events = new EventRecorder(dependencies.time(), identity);
    for (EnabledController controller : controllers) {
      controllersByLease
          .computeIfAbsent(controller.leaseName(), _ -> new ArrayList<>())
          .add(controller);
      leases.computeIfAbsent(
          controller.leaseName(),
          name ->
              new ControllerLease(
                  name,
                  LeaderElectionTiming.of(name, leadership),
                  identity,
                  dependencies.self(),
                  dependencies.time().clock()));
    }
  }

  /// Whether this server is about to run the controllers of a cluster that has never had any. To be
  /// called before [#run].
  public boolean isFirstRun() {
    if (!leadership.isLeader()) {
      return false;
    }
    try {
      for (ControllerLease lease : leases.values()) {
        if (lease.read().object().isPresent()) {
          return false;
        }
      }
      return true;
    } catch (SpiException e) {
      // The election reads the Leases too, and logs why it cannot.
      return false;
    }
  }

  /// Waits until each controller runs here and has been idle once. One that takes longer than
  /// [#IDLE_TIMEOUT] is named in the log.
  public void awaitIdle() throws InterruptedException {
    long deadline = System.nanoTime() + IDLE_TIMEOUT.toNanos();
    for (List<EnabledController> controllers : controllersByLease.values()) {
      for (EnabledController controller : controllers) {
        while (!isIdle(controller)) {
          if (System.nanoTime() - deadline >= 0) {
            LOG.atInfo()
                .addKeyValue("controller", controller.name())
                .log("a controller has not finished its initial work; no longer waiting for it");
            return;
          }
          Thread.sleep(IDLE_POLL_INTERVAL);
        }
      }
    }
  }

  private boolean isIdle(EnabledController controller) throws InterruptedException {
    ControllerRunner runner = runnersByName.get(controller.name());
    return runner != null && runner.isIdle();
  }

  /// Returns the controllers that should run here and cannot start, each with the reason.
  public Map<String, String> startFailures() {
    Map<String, String> failures = new TreeMap<>();
    runnersByName.forEach(
        (name, runner) -> runner.startFailure().ifPresent(cause -> failures.put(name, cause)));
    return failures;
  }

  /// Runs the controllers of each Lease whenever this server holds it, until interrupted.
  public void run() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    leases.forEach(
        (name, lease) ->
            threads.add(
                startThread(
                    "lease-" + name,
                    () -> runElection(lease, controllersByLease.getOrDefault(name, List.of())))));
    if (leadership.choosesLeader()) {
      threads.add(
          startThread(
              "standby-controllers",
              () -> standby.run(() -> runnersByName.isEmpty() && !leadership.isLeader())));
    }
    try {
      for (Thread thread : threads) {
        dependencies.time().join(thread);
      }
    } finally {
      threads.forEach(Thread::interrupt);
      threads.add(startThread("event-writer", () -> events.stop(STOP_TIMEOUT)));
      awaitThreads(threads);
    }
  }

  private void runElection(ControllerLease lease, List<EnabledController> controllers)
      throws InterruptedException {
    Map<ControllerRunner, Thread> starts = new LinkedHashMap<>();
    new LeaderElection(
            lease,
            TermKey.ofLease(lease.name(), candidate),
            leadership,
            term -> {
              informers.retain();
              controllers.forEach(controller -> subscriptions.begin(controller.name()));
              for (EnabledController controller : controllers) {
                ControllerRunner instance =
                    new ControllerRunner(
                        controller, dependencies, informers, subscriptions, standby, events, term);
                runnersByName.put(controller.name(), instance);
                starts.put(instance, startThread(controller.name(), instance::start));
              }
            },
            () -> {
              controllers.forEach(controller -> subscriptions.end(controller.name()));
              stopControllers(starts);
              starts.clear();
              controllers.forEach(controller -> runnersByName.remove(controller.name()));
              informers.release();
            },
            dependencies.metrics(),
            dependencies.time())
        .run();
  }

  /// Stops all controllers in parallel, since each may take seconds.
  ///
  /// @param starts the thread that starts or has started each controller
  private void stopControllers(Map<ControllerRunner, Thread> starts) {
    List<Thread> stops = new ArrayList<>();
    starts.forEach(
        (runner, start) -> {
          start.interrupt();
          stops.add(startThread(start.getName(), () -> runner.stopAfter(start)));
        });
    awaitThreads(stops);
    // Those that are left may be blocked in a controller's `start` or `close`.
    stops.forEach(Thread::interrupt);
  }

  @FunctionalInterface
  private interface Task {
    void run() throws InterruptedException;
  }

  private Thread startThread(String name, Task task) {
    return Thread.ofVirtual()
        .name(name)
        .start(
            dependencies
                .time()
                .asWork(
                    () -> {
                      try {
                        task.run();
                      } catch (InterruptedException ended) {
                        Thread.currentThread().interrupt();
                      }
                    }));
  }

  private static void awaitThreads(List<Thread> threads) {
    boolean interrupted = Thread.interrupted();
    long end = System.nanoTime() + STOP_TIMEOUT.toNanos();
    for (Thread thread : threads) {
      try {
        if (!thread.join(Duration.ofNanos(Math.max(1, end - System.nanoTime())))) {
          LOG.atWarn()
              .addKeyValue("thread", thread.getName())
              .log("a controller thread did not stop in time");
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Asks the server that holds a Lease to release it, if another program reads the Lease to take
  /// it. To be called after each answered request. Such programs use client-go's leader election,
  /// which has `leader-election` in its user agent; for other requests the call returns at once.
  ///
  /// @param update writes the object at the path with the reader's credentials, so that only a
  ///   client that may take the Lease can stop the controllers
  public void observeRead(String path, String userAgent, Consumer<ObjectValue> update) {
    if (!path.startsWith(LEASE_PATH) || !userAgent.contains("leader-election")) {
      return;
    }
    ControllerLease lease = leases.get(path.substring(LEASE_PATH.length()));
    if (lease == null) {
      return;
    }
    try {
      lease.requestRelease(update);
    } catch (SpiException e) {
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("lease", lease.name())
          .addKeyValue("cause", e.getMessage())
          .log("cannot request the release of a Lease; retrying on the next read");
    }
  }
}
