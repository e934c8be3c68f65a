package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.OnDemandThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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
  private static final long DECRYPTION_RETRY_SECONDS = 60;
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 10_000;
  private static final long MAX_DELIVERY_SECONDS = 5;
  private static final long MAX_CLOSE_SECONDS = 3;

  /// Limits how long the first change of a batch waits for the last one.
  private static final int EVENTS_PER_BATCH = 128;

  private final Supplier<ResourceCatalog> catalog;
  private final ServerTime time;

  /// On an overloaded machine, all writes that are under way give up at the same time.
  private final LogRateLimiter<String> warnings = new LogRateLimiter<>(System::nanoTime);

  private final ReentrantLock lock = new ReentrantLock();

  /// Signalled when a watch is closed, to end its pause after a failure.
  private final Condition pauseEnd;

  /// Signalled when an observer of `awaited` has received changes, and when any observer has
  /// received all existing objects.
  private final Condition delivered = lock.newCondition();

  /// The watches whose observers receive a write before its response is sent.
  private final List<RestartingWatch> awaited = new CopyOnWriteArrayList<>();

  private final List<RestartingWatch> watches = new CopyOnWriteArrayList<>();

  /// The threads of all watches, including watches that have been closed.
  private final AtomicInteger threadCount = new AtomicInteger();

  /// Signalled when the last thread ends after [#close].
  private final Condition threadsEnded = lock.newCondition();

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
    this.pauseEnd = time.idleCondition(lock);
    loaded.thenAccept(this::onLoaded);
  }

  private void onLoaded(ObjectStore loaded) {
    loaded.onWritten(this::awaitObservers);
    store = loaded;
    wakeWatches();
  }

  /// Wakes the watches that wait. Must be called when the served resources have changed, since a
  /// watch may wait for its resource to be served.
  public void wakeWatches() {
    watches.forEach(RestartingWatch::wake);
  }

  private void signalAll(Condition condition) {
    lock.lock();
    try {
      condition.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// The result includes every write that was committed before the current request began (see
  /// [ReadBarrier]). Outside of a request, or if it is empty, it includes all before the call.
  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    OptionalLong barrier = ReadBarrier.revision();
    return barrier.isPresent()
        ? getOrAskStore(resource, key, Long.toString(barrier.getAsLong()))
        : get(resource, key, ResourceVersions.NEWEST);
  }

  /// Returns an object as it is in the cache, without asking the store whether there is a newer
  /// one. Asks the store only if the object is not in the cache.
  public Optional<ObjectValue> getCached(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    return getOrAskStore(resource, key, ResourceVersions.CACHED);
  }

  private Optional<ObjectValue> getOrAskStore(
      GroupVersionResource resource, ObjectKey key, String resourceVersion) throws SpiException {
    Optional<ObjectValue> cached = get(resource, key, resourceVersion);
    return cached.isPresent() ? cached : get(resource, key, ResourceVersions.NEWEST);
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
    for (RestartingWatch watch : watches) {
      watch.await(delivered, watch::synced, end - System.nanoTime());
    }
  }

  /// Returns a latch that opens when an observer has received all changes that the cache has now.
  public CountDownLatch flush(Observer observer) {
    CountDownLatch flushed = new CountDownLatch(1);
    for (RestartingWatch watch : watches) {
      if (watch.observer.equals(observer)) {
        watch.flushes.add(flushed);
        watch.thread.signal();
      }
    }
    return flushed;
  }

  private RestartingWatch start(RestartingWatch watch) {
    watches.add(watch);
    watch.wake();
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

  /// Counts a thread that is about to start, until its task ends.
  private Runnable counted(Runnable task) {
    Runnable work = time.asWork(task);
    threadCount.incrementAndGet();
    return () -> {
      try {
        work.run();
      } finally {
        if (threadCount.decrementAndGet() == 0 && closed) {
          signalAll(threadsEnded);
        }
      }
    };
  }

  /// Ends all watches, and waits a few seconds for the calls of observers that are under way: the
  /// store and the plugins are closed next.
  @Override
  public void close() {
    closed = true;
    watches.forEach(RestartingWatch::close);
    lock.lock();
    try {
      long remaining = TimeUnit.SECONDS.toNanos(MAX_CLOSE_SECONDS);
      while (threadCount.get() > 0 && remaining > 0) {
        remaining = threadsEnded.awaitNanos(remaining);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  /// Reports the objects of one resource and their changes to an observer, and starts again after
  /// each interruption. While the resource is not served, it has no objects. Has a thread of its
  /// own while there is something to report, so that a slow observer delays no other.
  private final class RestartingWatch implements Following {
    private final GroupVersionResource resource;
    private final Observer observer;
    private final ObservedFields fields;
    private final OnDemandThreads thread;
    private final Queue<CountDownLatch> flushes = new ConcurrentLinkedQueue<>();
    private volatile boolean synced;
    private volatile boolean ended;

    /// The observer has received all changes up to this revision.
    private volatile long deliveredRevision;

    private volatile @Nullable Watcher current;

    private boolean isRestart;

    /// Whether the observer was last told that the resource, which is not served, has no objects.
    private boolean isAwaitingResource;

    private int failures;

    RestartingWatch(GroupVersionResource resource, Observer observer) {
      this.resource = resource;
      this.observer = observer;
      this.fields = ObservedFields.of(observer);
      this.thread =
          new OnDemandThreads(
              "follow-" + resource.resource(), 1, CachedObjectReader.this::counted, this::report);
    }

    /// Tries to start, unless there is a watcher: that ends by itself if its resource changes.
    void wake() {
      if (current == null && store != null) {
        thread.signal();
      }
    }

    private void report() {
      ObjectStore loaded = store;
      if (loaded == null || !loaded.isReady() || isEnded()) {
        return;
      }
      int dueFlushes = flushes.size();
      try {
        Watcher watcher = current;
        if (watcher == null) {
          start(loaded);
        } else {
          deliver(loaded, watcher, /* first= */ false);
        }
        for (; dueFlushes > 0 && (current != null || isAwaitingResource); dueFlushes--) {
          flushes.remove().countDown();
        }
      } catch (ApiException unavailable) {
        restartAfterPause();
      } catch (RuntimeException | StackOverflowError defect) {
        // Starts again: otherwise the observer would get no further changes.
        LOG.atError()
            .setCause(defect)
            .addKeyValue("resource", resource.qualifiedResource())
            .log("an object observer failed; resending all objects to it");
        restartAfterPause();
      } catch (Error fatal) {
        // The observer has missed events, so it must not get later ones, nor be relied on.
        synced = false;
        close();
        throw fatal;
      }
    }

    private void start(ObjectStore loaded) {
      Optional<ResourceDefinition> served = findDefinition(resource);
      if (served.isEmpty() && isAwaitingResource) {
        return;
      }
      isAwaitingResource = false;
      if (isRestart) {
        observer.restarted();
      }
      isRestart = true;
      if (served.isEmpty()) {
        reportSynced();
        isAwaitingResource = true;
        return;
      }
      ObjectFilter all =
          served.get().storage().observedInPart() ? ObjectFilter.READABLE : _ -> true;
      var everything = new ObjectStore.WatchStart.Everything(new ListVersion.Latest());
      Watcher watcher =
          loaded.watch(served.get(), ObjectStore.ALL_NAMESPACES, all, everything, Deadline.usual());
      // A write waits until an awaited observer has received it.
      watcher.markInternal(awaited.contains(this) ? ObservedFields.ALL : fields);
      current = watcher;
      // After `current` is set, so that either this thread or `close` ends the watcher.
      if (isEnded()) {
        watcher.close();
        return;
      }
      watcher.onMore(thread::signal);
      deliver(loaded, watcher, /* first= */ true);
      // Only now, so that an observer that fails on a stored object is retried less and less often.
      failures = 0;
    }

    private void restart() {
      Watcher watcher = current;
      current = null;
      if (watcher != null) {
        watcher.close();
      }
      thread.signal();
    }

    private void restartAfterPause() {
      // The next run begins only when this one has ended.
      restart();
      long millis = Math.min(FIRST_PAUSE_MILLIS << Math.min(failures++, 10), LONGEST_PAUSE_MILLIS);
      try {
        await(pauseEnd, () -> false, TimeUnit.MILLISECONDS.toNanos(millis));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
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

    /// Passes all events that wait on to the observer.
    private void deliver(ObjectStore loaded, Watcher watcher, boolean first) {
      Watcher.Batch batch = watcher.take(Integer.MAX_VALUE);
      List<WatchEvent> events = batch.events();
      for (int from = 0; from < events.size() && !isEnded(); from += EVENTS_PER_BATCH) {
        List<WatchEvent> part =
            events.subList(from, Math.min(from + EVENTS_PER_BATCH, events.size()));
        if (observer instanceof ObjectHandleObserver informer) {
          informer.inBatch(() -> part.forEach(this::notifyObserver));
        } else {
          part.forEach(this::notifyObserver);
        }
      }
      if (isEnded()) {
        return;
      }
      if (first) {
        reportSynced();
      }
      if (batch.revision() > deliveredRevision) {
        deliveredRevision = batch.revision();
        if (awaited.contains(this)) {
          signalAll(delivered);
        }
      }
      if (batch.ended()) {
        restart();
      } else if (findDefinition(resource).filter(loaded::retryUnreadable).isPresent()) {
        // Without this, a key that is back is noticed only when a client reads the resource.
        watcher.callListenerAfter(TimeUnit.SECONDS.toNanos(DECRYPTION_RETRY_SECONDS));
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
      if (deliveredRevision < revision && !isEnded() && warnings.tryAcquire("slow observer")) {
        LOG.atWarn()
            .addKeyValue("resource", resource.qualifiedResource())
            .addKeyValue("revision", revision)
            .log(
                "a write takes effect late, probably because the machine is overloaded;"
                    + " acknowledging it before its observers have received it; this is logged at"
                    + " most once a minute");
      }
    }

    private void reportSynced() {
      observer.synced();
      synced = true;
      signalAll(delivered);
    }

    private void notifyObserver(WatchEvent event) {
      if (isEnded()) {
        return;
      }
      ObjectVersion object = event.object();
      if (event.type() == WatchEvent.Type.DELETED) {
        observer.removed(object.key());
      } else if (observer instanceof ObjectHandleObserver informer) {
        informer.changed(object);
      } else {
        observer.changed(object.key(), object.valueFor(fields));
      }
    }

    @Override
    public boolean synced() {
      return synced;
    }

    /// Does not wait for the thread, since the observer itself may call this.
    @Override
    public void close() {
      ended = true;
      awaited.remove(this);
      watches.remove(this);
      thread.close();
      Watcher watcher = current;
      if (watcher != null) {
        watcher.close();
      }
      signalAll(pauseEnd);
      signalAll(delivered);
    }
  }
}
