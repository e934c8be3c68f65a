package io.binnacle.apis.core.namespace;

import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Watches for terminating namespaces and deletes their objects, as kube-controller-manager's
/// namespace controller does.
///
/// Every server watches the namespaces, but only the leader deletes objects: a new leader can take
/// over at once. All state is in the store.
public final class NamespaceController implements ServerController {

  /// The delay before the first attempt, in which writes that were admitted before the deletion can
  /// complete.
  private static final Duration START_DELAY = Duration.ofMillis(500);

  /// How often to check whether objects are gone, and whether this server is the leader.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(10);

  /// How many namespaces are handled in parallel: as many as in kube-controller-manager.
  private static final int MAX_CONCURRENT = 10;

  private final ObjectReader objects;
  private final NamespacedResourcesDeleter deleter;
  private final BooleanSupplier isLeader;
  private final ServerTime time;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  /// The terminating namespaces.
  private final Map<ObjectKey, Deletion> deletions = new ConcurrentHashMap<>();

  /// The namespaces that [#resync] adds to the queue when their wait is over.
  private final Map<ObjectKey, Wait> waits = new ConcurrentHashMap<>();

  /// The progress of one namespace's deletion. Only the reconciliations of its key change it.
  private static final class Deletion {
    private final String uid;
    private boolean hasStarted;

    /// The content that this server last reported in the namespace's conditions.
    private Optional<NamespaceContent> reported = Optional.empty();

    Deletion(String uid) {
      this.uid = uid;
    }
  }

  /// A wait until the remaining objects are gone or a deadline has passed.
  private record Wait(NamespaceContent remaining, Deadline end) {}

  /// @param remoteDeleter deletes the objects that other servers have
  /// @param isLeader whether this server is the leader: only the leader deletes objects
  /// @param threads runs the deletions of the objects in a namespace
  public NamespaceController(
      Supplier<ResourceCatalog> catalog,
      ObjectStore store,
      ObjectReader objects,
      ControllerClient client,
      RemoteObjectDeleter remoteDeleter,
      BooleanSupplier isLeader,
      TaskScope threads,
      ServerTime time) {
    this.objects = objects;
    this.deleter =
        new NamespacedResourcesDeleter(
            catalog, store, client, remoteDeleter, threads, time.clock());
    this.isLeader = isLeader;
    this.time = time;
  }

  @Override
  public void subscribe(ReconcileQueue queue) throws SpiException {
    objects.follow(
        NamespacedResourcesDeleter.NAMESPACES,
        new ObjectReader.Observer() {
          @Override
          public void changed(ObjectKey key, ObjectValue namespace) {
            String uid = NamespacedResourcesDeleter.uid(namespace);
            Deletion known = deletions.get(key);
            if (NamespacedResourcesDeleter.isTerminating(namespace)
                && (known == null || !known.uid.equals(uid))) {
              deletions.put(key, new Deletion(uid));
              queue.add(key);
            }
          }

          @Override
          public void removed(ObjectKey key) {
            queue.add(key);
          }
        });
  }

  @Override
  public Duration resync(ReconcileQueue queue) {
    waits.forEach(
        (key, wait) -> {
          if ((wait.end().passed() || !deleter.hasRemaining(key.name(), wait.remaining()))
              && waits.remove(key, wait)) {
            queue.add(key);
          }
        });
    return deletions.isEmpty() ? RESYNC_INTERVAL : POLL_INTERVAL;
  }

  @Override
  public Outcome reconcile(ObjectKey key) throws ApiFailure, InterruptedException {
    waits.remove(key);
    Deletion deletion = deletions.get(key);
    if (deletion == null) {
      return Outcome.DONE;
    }
    if (!deletion.hasStarted) {
      time.delay(START_DELAY);
      deletion.hasStarted = true;
    }
    if (!deleter.isTerminating(key.name(), deletion.uid)) {
      deletions.remove(key, deletion);
      return Outcome.DONE;
    }
    if (!isLeader.getAsBoolean()) {
      // Another leader may overwrite the namespace's conditions in the meantime: report them again.
      deletion.reported = Optional.empty();
      waits.put(key, new Wait(NamespaceContent.NONE, Deadline.after(POLL_INTERVAL)));
      return Outcome.DONE;
    }
    NamespaceContent content = delete(key.name(), deletion);
    deletion.reported = Optional.of(content);
    Duration longest =
        content.hasFailures()
            ? MAX_RETRY_DELAY
            : Duration.ofSeconds(content.estimateSeconds() / 2 + 1);
    waits.put(key, new Wait(content, Deadline.after(longest)));
    return content.hasFailures() ? Outcome.RETRY : Outcome.DONE;
  }

  /// Returns what remains after one attempt to delete the objects.
  private NamespaceContent delete(String name, Deletion deletion)
      throws ApiFailure, InterruptedException {
    permits.acquire();
    try {
      return deleter.delete(name, deletion.uid, deletion.reported);
    } finally {
      permits.release();
    }
  }
}
