package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.metrics.StorageMetrics.CacheState;
import io.binnacle.kernel.registry.ResourceCache.Update;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime.StoreProgress;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.threads.Watermark;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches all objects, with one [ResourceCache] for each resource. [StoreFollower] brings the
/// store's changes, and [EntryDecoder] reads them. A consistent read asks the store for its
/// revision and waits until the cache has reached it.
///
/// Thread-safe. Locks are taken in this order: `applying`, `loading`, that of one [ResourceCache],
/// that of [RecentChanges]. Under the last, the lock of another `ResourceCache` is only tried.
final class WatchCache implements AutoCloseable, StoreProgress, StoreFollower.Target {
  private static final Logger LOG = LoggerFactory.getLogger(WatchCache.class);
  private static final long PROGRESS_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Store store;
  private final PendingWrites pending;

  /// Held while all objects, or those of new resources, are loaded.
  private final ReentrantLock loading = new ReentrantLock();

  /// Held while a change is applied, and while objects are loaded again that changes may replace.
  private final ReentrantLock applying = new ReentrantLock();

  private final StoreFollower follower;
  private final EntryDecoder decoder;
  private final Watermark applied = new Watermark(0);
  private final LatestRevisionReader latestRevision;
  private final WatchTimer timer;
  private final DerivedFormsCache formsCache;
  private final RecentChanges recentChanges;
  private final StorageMetrics metrics;
  private volatile LongConsumer commitListener = _ -> {};

  // Written under `loading`.
  private volatile CachedResources resources;
  private volatile boolean loaded;

  /// Written under `applying`.
  private volatile boolean isApplyingChange;

  /// @param fixed the resources that are cached as long as the store is open
  /// @param timer closed together with this cache
  WatchCache(
      Store store,
      PendingWrites pending,
      Collection<StoredResource> fixed,
      WatchTimer timer,
      DerivedFormsCache formsCache,
      RecentChanges recentChanges,
      StorageMetrics metrics) {
    this.store = store;
    this.metrics = metrics;
    this.pending = pending;
    this.timer = timer;
    this.formsCache = formsCache;
    this.recentChanges = recentChanges;
    this.latestRevision = new LatestRevisionReader(store);
    this.resources = CachedResources.of(fixed, this::newCache);
    this.decoder = new EntryDecoder(pending);
    this.follower = new StoreFollower(store, this);
  }

  private ResourceCache newCache(StoredResource resource) {
    String prefix = StorageKeys.prefix(resource.definition());
    return new ResourceCache(
        resource,
        applied::get,
        timer,
        formsCache,
        recentChanges,
        metrics.of(resource.definition().address()),
        cache -> reloadResource(prefix, List.of(cache)));
  }

  /// Caches exactly these versions of some resources that are not fixed. Versions that were cached
  /// before with an equal conversion keep their caches and watches; the watches of the others end.
  /// When the method returns, new versions have been loaded. After a failure everything is as
  /// before.
  void replace(Map<GroupResource, List<StoredResource>> changed) throws StorageException {
    loading.lock();
    try {
      CachedResources before = resources;
      CachedResources.Replacement steps = before.replacing(changed, this::newCache);
      // The new caches get all changes from now on, so that they miss none while they are loaded.
      // Until then readers use the old caches.
      resources = steps.loading();
      try {
        for (Map.Entry<String, List<ResourceCache>> entry : steps.added().entrySet()) {
          loadResource(entry.getKey(), entry.getValue());
        }
      } catch (StorageException | RuntimeException failed) {
        resources = before;
        close(steps.added());
        throw failed;
      }
      // Set before the caches are replaced: their watches must not report a later revision as seen.
      long last = applied.get();
      steps.removed().forEach(cache -> cache.setLastRevision(last));
      resources = steps.after();
      steps.removed().forEach(ResourceCache::close);
      if (follower.isClosed()) {
        close(steps.added());
      }
    } finally {
      loading.unlock();
    }
  }

  private static void close(Map<String, List<ResourceCache>> caches) {
    caches.values().forEach(sameResource -> sameResource.forEach(ResourceCache::close));
  }

  /// Loads the objects of one resource from this member of the store, which is at least as new as
  /// the changes that it has reported.
  private void loadResource(String prefix, List<ResourceCache> caches) throws StorageException {
    decoder.loadResource(listAll(prefix), prefix, caches);
  }

  /// Loads the objects of a resource again if one that could not be decrypted can be decrypted now,
  /// since its key was added or a key provider is back.
  void retryUnreadable(ResourceDefinition resource, ResourceCache cache) throws StorageException {
    if (cache.unreadable().isEmpty()) {
      return;
    }
    Optional<ObjectKey> key = cache.unreadable().next(System.nanoTime());
    if (key.isEmpty()
        || store
            .read(StorageKeys.key(resource, key.get()), ReadOptions.local())
            .entry()
            .filter(entry -> UnreadableValue.reasonOf(entry.value()).isEmpty())
            .isEmpty()) {
      return;
    }
    String prefix = StorageKeys.prefix(resource);
    // Asks the key services for all keys, so that no change waits for them below.
    listAll(prefix);
    applying.lock();
    try {
      reloadResource(prefix, List.of(cache));
    } finally {
      applying.unlock();
    }
  }

  private Page listAll(String prefix) throws StorageException {
    return store.list(
        KeyRange.prefix(Bytes.utf8(prefix)), StoreListOptions.wholeRange(ReadOptions.local()));
  }

  /// Loads the objects of one resource again; does nothing when the store is unavailable.
  private void reloadResource(String prefix, List<ResourceCache> caches) {
    loading.lock();
    try {
      loadResource(prefix, caches);
    } catch (StorageException | UncheckedIOException unavailable) {
      LOG.atDebug()
          .addKeyValue("prefix", prefix)
          .addKeyValue("cause", unavailable.getMessage())
          .log("cannot reload the objects of a resource");
    } finally {
      loading.unlock();
    }
  }

  void start() throws StorageException {
    follower.start();
  }

  void shareLoadedObjects(boolean shares) {
    decoder.shareLoadedObjects(shares);
  }

  void onCommit(LongConsumer listener) {
    commitListener = listener;
  }

  boolean isReady() {
    return loaded && !follower.isClosed();
  }

  boolean isFollowing() {
    return follower.isFollowing();
  }

  ResourceCache cacheOf(ResourceDefinition resource) {
    ResourceCache cache =
        resources.cacheOf(resource.address()).orElseThrow(ApiErrors::resourceNotServed);
    if (!loaded) {
      throw StorageErrors.notLoaded();
    }
    return cache;
  }

  /// The state of each resource, for metrics.
  Collection<CacheState> states() {
    return loaded ? resources.states() : List.of();
  }

  /// Returns the objects of a resource; empty until they are loaded, and if it is not served.
  Optional<ResourceCache> findCache(ResourceDefinition resource) {
    return loaded ? resources.cacheOf(resource.address()) : Optional.empty();
  }

  @Override
  public long appliedRevision() {
    return applied.get();
  }

  @Override
  public long revision() {
    return newestRevision().orElse(applied.get());
  }

  private OptionalLong newestRevision() {
    try {
      return OptionalLong.of(store.revision(Consistency.LOCAL));
    } catch (StorageException unavailable) {
      return OptionalLong.empty();
    }
  }

  @Override
  public boolean isCaughtUp() {
    OptionalLong newest = newestRevision();
    if (follower.isClosed() || !loaded || newest.isEmpty()) {
      return true;
    }
    if (applied.get() < newest.getAsLong()) {
      follower.requestProgress();
      return false;
    }
    long received = applied.get();
    return resources.caches().stream().allMatch(cache -> cache.appliedRevision() >= received);
  }

  /// Waits until the cache has every write that was acknowledged before the call.
  ///
  /// @return the revision that the cache has reached
  long catchUp(Deadline requestDeadline) throws StorageException {
    Deadline deadline = StoreTimeouts.forRead(requestDeadline);
    long target = latestRevision.get(deadline);
    await(target, deadline);
    return Math.max(target, applied.get());
  }

  /// Waits until the cache has reached a revision.
  ///
  /// @throws StorageException `TIMEOUT` when it does not in time
  void await(long revision, Deadline deadline) throws StorageException {
    try {
      while (applied.get() < revision) {
        if (follower.isClosed()) {
          throw new StorageException(StorageException.Code.CLOSED, "the server is stopping");
        }
        long remaining = deadline.remaining().toNanos();
        if (remaining <= 0) {
          throw new StorageException(
              StorageException.Code.TIMEOUT,
              "the cache is at revision " + applied.get() + " and is waiting for " + revision);
        }
        // Repeated, since the revision may reach this member of the store only later.
        follower.requestProgress();
        applied.await(revision, Math.min(remaining, PROGRESS_REQUEST_NANOS));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
    }
  }

  /// Lets the current request wait for the event of its write, if clients watch the resource.
  void expectEvent(GroupVersionResource resource, long revision) {
    if (resources.cacheOf(resource).filter(ResourceCache::isWatchedByClients).isPresent()) {
      WatchEventBarrier.expect(applied, revision);
    }
  }

  void awaitProgress() throws InterruptedException {
    long before = applied.get();
    while (isApplyingChange && applied.get() == before && !follower.isClosed()) {
      applied.await(before + 1, PROGRESS_REQUEST_NANOS);
    }
  }

  @Override
  public long loadAll(ListOptions options) throws StorageException {
    loading.lock();
    try {
      Page page = store.list(StorageKeys.ALL_OBJECTS, options);
      if (page.revision() < applied.get()) {
        throw new StorageException(
            StorageException.Code.TIMEOUT,
            "the store is at revision " + page.revision() + ", behind " + applied.get());
      }
      decoder.loadAll(page, resources);
      advance(page.revision());
      loaded = true;
      return page.revision();
    } catch (UncheckedIOException fileFailed) {
      throw StorageException.unreadableValue(fileFailed);
    } finally {
      loading.unlock();
    }
  }

  @Override
  public void apply(ChangeBatch batch) {
    if (!batch.progress()) {
      commitListener.accept(batch.revision());
    }
    applying.lock();
    try {
      isApplyingChange = true;
      updatesByCache(batch).forEach((cache, updates) -> cache.apply(batch.revision(), updates));
    } finally {
      isApplyingChange = false;
      applying.unlock();
    }
    advance(batch.revision());
  }

  private Map<ResourceCache, List<Update>> updatesByCache(ChangeBatch batch) {
    // Read once: all changes of a commit go to the same caches.
    CachedResources current = resources;
    Map<ResourceCache, List<Update>> byCache = new LinkedHashMap<>();
    for (Event event : batch.events()) {
      Optional<CachedResources.CachedKey> key = current.find(event.key());
      Optional<Update> update = key.flatMap(found -> decoder.update(event, found));
      if (update.isPresent()) {
        for (ResourceCache cache : key.orElseThrow().caches()) {
          byCache.computeIfAbsent(cache, _ -> new ArrayList<>()).add(update.get());
        }
      }
    }
    return byCache;
  }

  private void advance(long revision) {
    pending.forgetUpTo(revision);
    applied.advance(revision);
  }

  /// Ends all watches and the watch on the store.
  @Override
  public void close() {
    follower.close();
    resources.caches().forEach(ResourceCache::close);
    timer.close();
    applied.close();
  }

  void endWatches() {
    resources.caches().forEach(ResourceCache::endWatches);
  }
}
