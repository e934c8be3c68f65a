package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Keeps controllers ready on a follower, so that a failover needs no pass over all objects. Their
/// informers, indexes and triggers run, but they have no workers and cannot write. To a controller,
/// this is only a long startup. Thread-safe.
final class StandbyControllers {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyControllers.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final String BARRIER_NAME = "(standby)";

  /// Nothing takes the keys of deleted objects from the queues. So the controllers are replaced
  /// after this many deletions, and one more for every two objects, since that costs a pass.
  static final int MIN_DELETIONS = 20_000;

  private final List<EnabledController> controllers;
  private final ControllerDependencies dependencies;
  private final SharedInformerFactory informers;
  private final SubscriptionBarrier subscriptions;

  /// Each of them retains the informers.
  private final Map<String, ControllerInstance> instances = new HashMap<>();

  private final Set<String> reportedFailures = new HashSet<>();

  StandbyControllers(
      List<EnabledController> controllers,
      ControllerDependencies dependencies,
      SharedInformerFactory informers,
      SubscriptionBarrier subscriptions) {
    this.controllers = controllers.stream().filter(EnabledController::mayStandBy).toList();
    this.dependencies = dependencies;
    this.informers = informers;
    this.subscriptions = subscriptions;
  }

  /// Runs until interrupted.
  ///
  /// @param isFollower false from before a runner calls [#take] until it has stopped
  void run(BooleanSupplier isFollower) throws InterruptedException {
    try {
      while (true) {
        dependencies.time().pause(CHECK_INTERVAL);
        update(isFollower);
      }
    } finally {
      closeAll();
    }
  }

  synchronized void update(BooleanSupplier isFollower) {
    if (informers.sum(SharedInformer::deletions)
            > MIN_DELETIONS + informers.sum(SharedInformer::size) / 2
        || instances.values().stream().anyMatch(ControllerInstance::hasMissedChanges)) {
      closeAll();
    }
    if (instances.size() < controllers.size() && isFollower.getAsBoolean()) {
      subscriptions.begin(BARRIER_NAME);
      try {
        controllers.stream()
            .filter(each -> !instances.containsKey(each.name()))
            .forEach(this::create);
      } finally {
        subscriptions.end(BARRIER_NAME);
      }
    }
  }

  private void create(EnabledController controller) {
    informers.retain();
    try {
      var instance =
          new ControllerInstance(controller, dependencies, informers, WriteFence.closed());
      instances.put(controller.name(), instance);
      instance.standBy();
    } catch (SpiException | RuntimeException e) {
      Optional.ofNullable(instances.remove(controller.name())).ifPresent(ControllerInstance::close);
      informers.release();
      LOG.atLevel(
              reportedFailures.add(controller.name())
                  ? ShutdownLogging.failureLevel()
                  : Level.DEBUG)
          .setCause(e)
          .addKeyValue("controller", controller.name())
          .log("cannot prepare a controller for a failover, which will take longer; retrying");
    }
  }

  /// Hands a controller over. The caller must have retained the informers.
  synchronized Optional<ControllerInstance> take(String name) {
    ControllerInstance instance = instances.remove(name);
    if (instance == null) {
      return Optional.empty();
    }
    informers.release();
    // First, since a queue can overflow for as long as it stands by.
    instance.queue().setStandingBy(false);
    if (instance.hasMissedChanges()) {
      instance.close();
      return Optional.empty();
    }
    return Optional.of(instance);
  }

  private synchronized void closeAll() {
    for (EnabledController controller : controllers) {
      take(controller.name()).ifPresent(ControllerInstance::close);
    }
  }
}
