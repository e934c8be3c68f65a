package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.Term;
import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A controller with its queue and its subscriptions. It reconciles nothing until a
/// [ControllerRunner] gives it workers. Used by one thread at a time.
final class ControllerInstance {
  /// Administrators know the messages about controllers under this name.
  private static final Logger LOG = LoggerFactory.getLogger(ControllerRunner.class);

  private final EnabledController enabled;
  private final SharedInformerFactory informers;
  private final Set<SharedInformer> usedInformers = ConcurrentHashMap.newKeySet();
  private final List<Runnable> subscriptions = new ArrayList<>();
  private final EnabledController.Created created;
  private final Controller controller;
  private final WorkQueue queue;
  private volatile WriteFence fence;
  private boolean isSubscribed;

  /// False while the controller's roles may not exist yet.
  private volatile boolean checksInformers;

  private Optional<GroupVersionResource> disabledResource = Optional.empty();

  ControllerInstance(
      EnabledController enabled,
      ControllerDependencies dependencies,
      SharedInformerFactory informers,
      WriteFence initialFence)
      throws SpiException {
    this.enabled = enabled;
    this.informers = informers;
    this.fence = initialFence;
    this.created =
        enabled.creator().create(this::useInformer, (store, commit) -> fence.commit(store, commit));
    this.controller = created.controller();
    this.queue =
        new WorkQueue(
            dependencies.metrics().recorder(enabled.name()), dependencies.time(), this::isUrgent);
  }

  Controller controller() {
    return controller;
  }

  ControllerClient client() {
    return created.client();
  }

  WorkQueue queue() {
    return queue;
  }

  Set<SharedInformer> usedInformers() {
    return usedInformers;
  }

  /// The controller's main resource, if that is disabled so that the controller must not run.
  Optional<GroupVersionResource> disabledResource() {
    return disabledResource;
  }

  /// Lets the triggers receive objects before this server has a term.
  void standBy() throws SpiException {
    requireWatches();
    // In this order, so that the keys with which a controller begins stay ahead of the backlog.
    controller.setQueue(queue);
    queue.setStandingBy(true);
    subscribe();
  }

  /// Whether the queue has dropped keys, or an informer has failed for good.
  boolean hasMissedChanges() {
    return queue.isClosed() || !usedInformers.stream().allMatch(SharedInformer::canSync);
  }

  /// Lets the controller write, creates its objects, and starts it.
  void start(Term term) throws SpiException, InterruptedException {
    fence = term;
    created.install();
    requireWatches();

    if (!isSubscribed) {
      controller.setQueue(queue);
    }
    if (controller instanceof Lifecycle lifecycle) {
      lifecycle.start();
    }
    if (!isSubscribed) {
      subscribe();
    }
  }

  private void requireWatches() throws SpiException {
    checksInformers = true;
    for (SharedInformer informer : usedInformers) {
      created.requireWatch(informer.resource());
    }
  }

  private void subscribe() throws SpiException {
    isSubscribed = true;
    List<Trigger> triggers = controller.triggers();
    disabledResource =
        triggers.stream().findFirst().map(Trigger::resource).filter(enabled.isSkippedFor());
    if (disabledResource.isEmpty()) {
      for (Trigger trigger : triggers) {
        created.requireWatch(trigger.resource());
        subscriptions.add(addInformer(trigger.resource()).subscribe(trigger.keys(), queue));
      }
    }
  }

  private SharedInformer useInformer(GroupVersionResource resource) {
    if (checksInformers) {
      try {
        created.requireWatch(resource);
      } catch (SpiException refusal) {
        throw new IllegalStateException(refusal.getMessage(), refusal);
      }
    }
    return addInformer(resource);
  }

  private SharedInformer addInformer(GroupVersionResource resource) {
    SharedInformer informer = informers.get(resource);
    usedInformers.add(informer);
    return informer;
  }

  private boolean isUrgent(ObjectKey key) {
    try {
      return controller.isUrgent(key);
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError defect) {
      // The plugin's boundary has logged it, and the key must still be reconciled.
      return false;
    }
  }

  /// Does not throw, so that a failure cannot replace an exception of the start or the stop.
  void close() {
    subscriptions.forEach(Runnable::run);
    queue.close();
    try {
      if (controller instanceof Lifecycle lifecycle) {
        lifecycle.close();
      }
    } catch (RuntimeException defect) {
      LOG.atLevel(PluginFailureLog.hasReported(defect) ? Level.DEBUG : Level.WARN)
          .setCause(defect)
          .addKeyValue("controller", enabled.name())
          .log(
              "cannot close a controller; restart the server if it has left threads or files open");
    } finally {
      created.release();
    }
  }
}
