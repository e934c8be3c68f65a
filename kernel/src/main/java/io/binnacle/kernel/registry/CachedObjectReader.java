package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.CooperativeYield;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads objects for plugins and the server itself from the watch cache. Until the cache is loaded,
/// [#get] and [#list] fail with `NOT_READY`. Thread-safe.
public final class CachedObjectReader implements ObjectReader, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CachedObjectReader.class);
  private static final long POLL_SECONDS = 60;
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 10_000;
  private static final long MAX_DELIVERY_SECONDS = 5;

  private final Supplier<ResourceCatalog> catalog;
  private final ServerTime time;
  private final ReentrantLock lock = new ReentrantLock();

  /// Signalled when the store or the served resources change, and when a watch is closed.
  private final Condition changed;

  /// Signalled when an observer of `awaited` has received changes, and when any observer has
  /// received all existing objects.
  private final Condition delivered = lock.newCondition();

  /// The watches whose observers receive a write before its response is sent.
  private final List<RestartingWatch> awaited = new CopyOnWriteArrayList<>();

  /// The watches whose observers have not received all existing objects yet.
  private final List<RestartingWatch> starting = new CopyOnWriteArrayList<>();

  private volatile @Nullable ObjectStore store;
  private volatile boolean closed;

  /// For a program without a store, in which there are never objects to read.
  public CachedObjectReader(Supplier<ResourceCatalog> catalog, ServerTime time) {
    this(catalog, new CompletableFuture<>(), time);
  }

  /// @param loaded completes with the store when its watch cache is loaded
  public CachedObjectReader(
      Supplier<ResourceCatalog> catalog, CompletionStage<ObjectStore> loaded, ServerTime time) {
    this.catalog = catalog;
    this.time = time;
    this.changed = time.idleCondition(lock);
    var _ = loaded.thenAccept(this::onLoaded);
  }

  private void onLoaded(ObjectStore loaded) {
    loaded.onWritten(this::awaitObservers);
    store = loaded;
    wakeWatches();
  }

  /// Wakes the watches that wait. Must be called when the served resources have changed, since a
  /// watch may wait for its resource to be served.
  public void wakeWatches() {
    lock.lock();
    try {
      changed.signalAll();
      delivered.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    return get(resource, key, ResourceVersions.NEWEST);
  }

  /// Returns an object as it is in the cache, without asking the store whether there is a newer
  /// one. Asks the store only if the object is not in the cache.
  public Optional<ObjectValue> getCached(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    Optional<ObjectValue> cached = get(resource, key, ResourceVersions.CACHED);
    return cached.isPresent() ? cached : get(resource, key);
  }

  private Optional<ObjectValue> get(
      GroupVersionResource resource, ObjectKey key, String resourceVersion) throws SpiException {
    try {
      return readyStore()
          .get(definition(resource), key, resourceVersion, Deadline.usual())
          .map(ObjectVersion::value);
    } catch (ApiException e) {
      throw unavailable(e);
    }
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace)
      throws SpiException {
    try {
      List<ObjectVersion> objects = new ArrayList<>();
      readyStore()
          .snapshot(definition(resource), new ListVersion.Any(), Deadline.usual())
          .in(namespace)
          .forEach(objects::add);
      return ObjectHandle.valuesOf(objects);
    } catch (ApiException e) {
      throw unavailable(e);
    }
  }

  private ObjectStore readyStore() throws SpiException {
    ObjectStore loaded = store;
    if (loaded == null || !loaded.isReady()) {
      throw unavailable(StorageErrors.notLoaded());
    }
    return loaded;
  }

  private Optional<ResourceDefinition> findDefinition(GroupVersionResource resource) {
    return catalog.get().find(resource).filter(ResourceDefinition::isStored);
  }

  private ResourceDefinition definition(GroupVersionResource resource) throws SpiException {
    return findDefinition(resource)
        .orElseThrow(
            () ->
                new SpiException(
                    ErrorKind.CALLER,
                    "NOT_SERVED",
                    resource.qualifiedResource() + " is not served"));
  }

  private static SpiException unavailable(ApiException cause) {
    return new SpiException(
        ErrorKind.UNAVAILABLE, "NOT_READY", String.valueOf(cause.getMessage()), cause);
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) throws SpiException {
    return followWhenServed(definition(resource).address(), observer);
  }

  /// As [#follow], for a resource that may be served only later; until then it has no objects.
  public Following followWhenServed(GroupVersionResource resource, Observer observer) {
    return start(new RestartingWatch(resource, observer));
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException {
    RestartingWatch watch = new RestartingWatch(definition(resource).address(), observer);
    awaited.add(watch);
    return start(watch);
  }

  /// Waits a few seconds until all present observers have received the objects that exist, so that
  /// requests find authorizers and the like complete.
  public void awaitSynced() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_DELIVERY_SECONDS);
    for (RestartingWatch watch : starting) {
      watch.await(delivered, watch::synced, end - System.nanoTime());
    }
  }

  private RestartingWatch start(RestartingWatch watch) {
    starting.add(watch);
    Thread.ofVirtual().name("follow-" + watch.resource.resource()).start(time.asWork(watch::run));
    return watch;
  }

  /// Waits until the observers of [#followBeforeResponse] have received a write.
  private void awaitObservers(GroupVersionResource resource, long revision) {
    for (RestartingWatch watch : awaited) {
      if (watch.resource.equals(resource)) {
        watch.awaitDelivery(revision);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    wakeWatches();
  }

  /// Reports the objects of one resource and their changes to an observer, and starts again after
  /// each interruption. While the resource is not served, it has no objects.
  private final class RestartingWatch implements Following {
    private final GroupVersionResource resource;
    private final Observer observer;
    private volatile boolean synced;
    private volatile boolean ended;

    /// The observer has received all changes up to this revision.
    private volatile long deliveredRevision;

    private volatile @Nullable Watcher current;

    RestartingWatch(GroupVersionResource resource, Observer observer) {
      this.resource = resource;
      this.observer = observer;
    }

    void run() {
      boolean restarting = false;
      int failures = 0;
      try {
        while (awaitStore()) {
          if (restarting) {
            observer.restarted();
          }
          restarting = true;
          Optional<ResourceDefinition> definition = findDefinition(resource);
          if (definition.isEmpty()) {
            reportSynced();
            awaitResource();
            continue;
          }
          try (Watcher watcher = watch(definition.get())) {
            current = watcher;
            failures = 0;
            follow(definition.get(), watcher);
          } catch (ApiException unavailable) {
            failures++;
            pause(failures);
          } catch (RuntimeException defect) {
            // Starts again: otherwise the observer would get no further changes.
            LOG.atError()
                .setCause(defect)
                .addKeyValue("resource", resource.qualifiedResource())
                .log("an object observer failed; resending all objects to it");
            failures++;
            pause(failures);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private Watcher watch(ResourceDefinition definition) {
      return loadedStore()
          .watch(
              definition,
              ObjectStore.ALL_NAMESPACES,
              definition.storage().observedInPart() ? ObjectFilter.READABLE : _ -> true,
              new ObjectStore.WatchStart.Everything(new ListVersion.Latest()),
              Deadline.usual());
    }

    private ObjectStore loadedStore() {
      ObjectStore loaded = store;
      if (loaded == null) {
        throw StorageErrors.notLoaded();
      }
      return loaded;
    }

    /// Waits until the store can be read.
    ///
    /// @return false when this watch has ended
    private boolean awaitStore() throws InterruptedException {
      await(
          changed,
          () -> {
            ObjectStore loaded = store;
            return loaded != null && loaded.isReady();
          },
          Long.MAX_VALUE);
      return !isEnded();
    }

    private void awaitResource() throws InterruptedException {
      await(changed, () -> findDefinition(resource).isPresent(), Long.MAX_VALUE);
    }

    private void pause(int failures) throws InterruptedException {
      long millis =
          Math.min(FIRST_PAUSE_MILLIS << Math.min(failures - 1, 10), LONGEST_PAUSE_MILLIS);
      await(changed, () -> false, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /// Waits until the condition holds, the time has passed or this watch has ended.
    private void await(Condition signal, BooleanSupplier condition, long nanos)
        throws InterruptedException {
      lock.lockInterruptibly();
      try {
        long remaining = nanos;
        while (!isEnded() && remaining > 0 && !condition.getAsBoolean()) {
          remaining = signal.awaitNanos(remaining);
        }
      } finally {
        lock.unlock();
      }
    }

    private boolean isEnded() {
      return ended || closed;
    }

    private void follow(ResourceDefinition definition, Watcher watcher)
        throws InterruptedException {
      boolean first = true;
      while (!isEnded()
          && deliver(watcher.poll(first ? 0 : POLL_SECONDS, TimeUnit.SECONDS), first)) {
        first = false;
        // Without this, a key that is back is noticed only when a client reads the resource.
        loadedStore().retryUnreadable(definition);
      }
    }

    /// Passes events on to the observer. This is a separate method so that the thread does not keep
    /// the events in memory while it waits for the next ones: the first batch has all objects.
    ///
    /// @return false when the watch has ended
    private boolean deliver(Watcher.Batch batch, boolean first) {
      for (int i = 0; i < batch.events().size(); i++) {
        CooperativeYield.giveWayAt(i);
        notifyObserver(batch.events().get(i));
      }
      if (first) {
        reportSynced();
      }
      if (batch.revision() > deliveredRevision) {
        deliveredRevision = batch.revision();
        signalDelivery();
      }
      return !batch.ended();
    }

    private void signalDelivery() {
      if (awaited.contains(this)) {
        lock.lock();
        try {
          delivered.signalAll();
        } finally {
          lock.unlock();
        }
      }
    }

    /// Waits until the observer has received the changes up to a revision. Gives up after a while:
    /// the write is stored, and its response must not fail because of an observer.
    void awaitDelivery(long revision) {
      if (deliveredRevision >= revision) {
        return;
      }
      try {
        await(
            delivered,
            () -> deliveredRevision >= revision,
            TimeUnit.SECONDS.toNanos(MAX_DELIVERY_SECONDS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      if (deliveredRevision < revision && !isEnded()) {
        LOG.atWarn()
            .addKeyValue("resource", resource.qualifiedResource())
            .addKeyValue("revision", revision)
            .log(
                "an object observer is slow; acknowledging a write before the observer has"
                    + " received it");
      }
    }

    private void reportSynced() {
      observer.synced();
      synced = true;
      if (starting.remove(this)) {
        lock.lock();
        try {
          delivered.signalAll();
        } finally {
          lock.unlock();
        }
      }
    }

    private void notifyObserver(WatchEvent event) {
      ObjectVersion object = event.object();
      if (event.type() == WatchEvent.Type.DELETED) {
        observer.removed(object.key());
      } else if (observer instanceof ObjectHandleObserver informer) {
        informer.changed(object);
      } else {
        observer.changed(object.key(), object.value());
      }
    }

    @Override
    public boolean synced() {
      return synced;
    }

    @Override
    public void close() {
      ended = true;
      awaited.remove(this);
      starting.remove(this);
      Watcher watcher = current;
      if (watcher != null) {
        watcher.close();
      }
      wakeWatches();
    }
  }
}
