package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
        > MIN_DELETIONS + informers.sum(SharedInformer::size) / 2) {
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
      // The leader reports why the controller cannot start.
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("controller", controller.name())
          .log("cannot prepare a controller for a failover");
    }
  }

  /// Hands a controller over. The caller must have retained the informers.
  synchronized Optional<ControllerInstance> take(String name) {
    Optional<ControllerInstance> instance = Optional.ofNullable(instances.remove(name));
    instance.ifPresent(_ -> informers.release());
    return instance;
  }

  private synchronized void closeAll() {
    for (EnabledController controller : controllers) {
      take(controller.name()).ifPresent(ControllerInstance::close);
    }
  }
}
