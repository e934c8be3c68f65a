package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.registry.WatchEvent;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.registry.Watcher.Batch;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.kernel.time.TaskScope;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches for terminating namespaces and deletes their objects, as kube-controller-manager's
/// namespace controller does.
///
/// Every server watches the namespaces, but only the leader deletes objects: a new leader can take
/// over at once. All state is in the store.
public final class NamespaceController {
  private static final Logger LOG = LoggerFactory.getLogger(NamespaceController.class);

  /// The delay before the first attempt, in which writes that were admitted before the deletion can
  /// complete.
  private static final Duration START_DELAY = Duration.ofMillis(500);

  /// How often to check whether objects are gone, and whether this server is the leader.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

  /// The first delay after a failure; it doubles with each further one.
  private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(100);

  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(10);

  /// How many namespaces are handled in parallel: as many as in kube-controller-manager.
  private static final int MAX_CONCURRENT = 10;

  private final Supplier<ResourceCatalog> catalog;
  private final ObjectStore store;
  private final NamespacedResourcesDeleter deleter;
  private final BooleanSupplier isLeader;
  private final TaskScope threads;
  private final ServerTime time;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  /// The uids of the namespaces for which a thread is running.
  private final Set<String> inProgress = ConcurrentHashMap.newKeySet();

  /// @param remoteDeleter deletes the objects that other servers have
  /// @param isLeader whether this server is the leader: only the leader deletes objects
  /// @param threads runs tasks for namespaces and for the objects in them
  public NamespaceController(
      Supplier<ResourceCatalog> catalog,
      ObjectStore store,
      OperationDispatcher operations,
      RemoteObjectDeleter remoteDeleter,
      BooleanSupplier isLeader,
      TaskScope threads,
      ServerTime time) {
    this.catalog = catalog;
    this.store = store;
    this.deleter =
        new NamespacedResourcesDeleter(
            catalog, store, operations, remoteDeleter, threads, time.clock());
    this.isLeader = isLeader;
    this.threads = threads;
    this.time = time;
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    threads.run(
        starter -> {
          while (true) {
            watchNamespaces(starter);
          }
        });
  }

  private void watchNamespaces(TaskScope.TaskStarter starter) throws InterruptedException {
    try (Watcher watcher = watch()) {
      Batch batch;
      do {
        batch = watcher.poll(1, TimeUnit.SECONDS);
        batch.events().forEach(event -> startIfTerminating(event, starter));
      } while (!batch.ended());
    } catch (ApiException failed) {
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("cause", failed.getMessage())
          .log("cannot watch namespaces");
      time.pause(PAUSE_AFTER_FAILURE);
    }
  }

  private Watcher watch() {
    ResourceDefinition namespaces =
        catalog
            .get()
            .find(NamespacedResourcesDeleter.NAMESPACES)
            .orElseThrow(ApiErrors::resourceNotServed);
    return store.watch(
        namespaces,
        ObjectStore.ALL_NAMESPACES,
        _ -> true,
        new WatchStart.Everything(new ListVersion.Latest()),
        Deadline.usual());
  }

  private void startIfTerminating(WatchEvent event, TaskScope.TaskStarter starter) {
    ObjectValue namespace = event.object().value();
    String uid = NamespacedResourcesDeleter.uid(namespace);
    if (event.type() != WatchEvent.Type.DELETED
        && NamespacedResourcesDeleter.isTerminating(namespace)
        && inProgress.add(uid)) {
      starter.start(() -> process(event.object().key().name(), uid));
    }
  }

  private void process(String name, String uid) {
    try {
      time.pause(START_DELAY);
      deleteUntilGone(name, uid);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } finally {
      inProgress.remove(uid);
    }
  }

  /// Deletes the objects until the namespace is finalized or gone.
  private void deleteUntilGone(String name, String uid) throws InterruptedException {
    Optional<NamespaceContent> reported = Optional.empty();
    int failures = 0;
    while (deleter.isTerminating(name, uid)) {
      if (!isLeader.getAsBoolean()) {
        // Another leader may overwrite the namespace's conditions in the meantime: report them
        // again.
        reported = Optional.empty();
        time.pause(POLL_INTERVAL);
        continue;
      }
      Optional<NamespaceContent> content = tryDelete(name, uid, reported);
      if (content.isEmpty()) {
        time.pause(PAUSE_AFTER_FAILURE);
        continue;
      }
      failures = content.get().hasFailures() ? failures + 1 : 0;
      reported = content;
      await(name, content.get(), nextPause(content.get(), failures));
    }
  }

  /// @return what remains; empty when the attempt failed
  private Optional<NamespaceContent> tryDelete(
      String name, String uid, Optional<NamespaceContent> reported) throws InterruptedException {
    permits.acquire();
    try {
      return Optional.of(deleter.delete(name, uid, reported));
    } catch (ApiException failed) {
      LOG.atLevel(ShutdownLogging.failureLevel())
          .addKeyValue("namespace", name)
          .addKeyValue("cause", failed.getMessage())
          .log("cannot delete the objects of a namespace yet");
      return Optional.empty();
    } finally {
      permits.release();
    }
  }

  private static Duration nextPause(NamespaceContent content, int failures) {
    if (failures == 0) {
      return Duration.ofSeconds(content.estimateSeconds() / 2 + 1);
    }
    Duration doubled = FIRST_RETRY_DELAY.multipliedBy(1L << Math.min(failures - 1, 10));
    return doubled.compareTo(MAX_RETRY_DELAY) < 0 ? doubled : MAX_RETRY_DELAY;
  }

  /// Waits until the remaining objects are gone, but no longer than `longest`.
  private void await(String name, NamespaceContent content, Duration longest)
      throws InterruptedException {
    long end = System.nanoTime() + longest.toNanos();
    long remaining = longest.toNanos();
    while (remaining > 0 && deleter.hasRemaining(name, content)) {
      time.pause(Duration.ofNanos(Math.min(remaining, POLL_INTERVAL.toNanos())));
      remaining = end - System.nanoTime();
    }
  }
}
