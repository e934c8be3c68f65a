package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.cache.ParsedObjectCache;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.thread.Watermark;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.metrics.StorageMetrics.CacheState;
import io.binnacle.kernel.registry.ResourceCache.Update;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime.StoreProgress;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches all objects and follows the store by one watch over the whole key space.
///
/// A consistent read asks the store for its revision and waits until the cache has reached it. When
/// the watch on the store ends (the cache was too slow, the store restarted), it resumes from the
/// last revision; when changes since then are compacted, all objects are read again.
///
/// An object that cannot be decoded is skipped, but never one whose file cannot be read: that may
/// be temporary, and its absence would look like a deletion. The load or the watch on the store
/// fails instead, and is repeated. Thread-safe.
final class WatchCache implements AutoCloseable, StoreProgress {
  private static final Logger LOG = LoggerFactory.getLogger(WatchCache.class);
  private static final Bytes ROOT = Bytes.utf8(StorageKeys.ROOT);

  /// The cache has the previous objects itself.
  private static final WatchOptions WITHOUT_PREVIOUS =
      new WatchOptions(
          false, WatchOptions.usual().progressInterval(), WatchOptions.usual().buffer());

  private static final long RETRY_MILLIS = 100;
  private static final long CORRUPT_RETRY_MILLIS = 1_000;
  private static final long PROGRESS_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long LOG_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SHORT_BREAK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Store store;
  private final PendingWrites pending;

  /// Held while all objects, or those of new resources, are loaded.
  private final ReentrantLock loading = new ReentrantLock();

  /// Held while a change is applied, and while objects are loaded again that changes may replace.
  private final ReentrantLock applying = new ReentrantLock();

  private final ReentrantLock lock = new ReentrantLock();
  private final Watermark applied = new Watermark(0);
  private final LatestRevisionReader latestRevision;
  private final WatchTimer timer;
  private final RepresentationCache representationCache;
  private final RecentChanges recentChanges;
  private final StorageMetrics metrics;
  private volatile CachedResources resources;
  private volatile boolean loaded;
  private volatile boolean closed;
  private volatile boolean isApplyingChange;
  private volatile boolean sharesLoadedObjects;
  private volatile @Nullable Subscription subscription;
  private volatile @Nullable StoreListener newestListener;

  private volatile LongConsumer commitListener = _ -> {};

  /// When the watch on the store was interrupted, on the monotonic clock.
  private volatile long interruptedAt;

  /// The interruption lasts until the cache has this revision; unreachable while there is no watch.
  private volatile long resumedRevision;

  /// @param fixed the resources that are cached as long as the store is open
  /// @param timer closed together with this cache
  WatchCache(
      Store store,
      PendingWrites pending,
      Collection<StoredResource> fixed,
      WatchTimer timer,
      RepresentationCache representationCache,
      RecentChanges recentChanges,
      StorageMetrics metrics) {
    this.store = store;
    this.metrics = metrics;
    this.pending = pending;
    this.timer = timer;
    this.representationCache = representationCache;
    this.recentChanges = recentChanges;
    this.latestRevision = new LatestRevisionReader(store);
    this.resources = CachedResources.of(fixed, this::newCache);
  }

  private ResourceCache newCache(StoredResource resource) {
    String prefix = StorageKeys.prefix(resource.definition());
    return new ResourceCache(
        resource,
        applied::get,
        timer,
        representationCache,
        recentChanges,
        metrics.of(resource.definition().address()),
        cache -> reloadResource(prefix, List.of(cache)));
  }

  /// Caches exactly these resources besides the fixed ones. Resources that were cached before with
  /// an equal conversion keep their caches and watches; the watches of the others end. When the
  /// method returns, new resources have been loaded. After a failure everything is as before.
  void serve(Collection<StoredResource> changeable) throws StorageException {
    loading.lock();
    try {
      CachedResources before = resources;
      CachedResources after = before.withChangeable(changeable, this::newCache);
      Map<String, List<ResourceCache>> added = after.cachesMissingIn(before);
      // The new caches get all changes from now on, so that they miss none while they are loaded.
      // Until then readers use the old caches.
      resources = before.withAdditionalCaches(added);
      try {
        for (Map.Entry<String, List<ResourceCache>> entry : added.entrySet()) {
          loadResource(entry.getKey(), entry.getValue());
        }
      } catch (StorageException | RuntimeException failed) {
        resources = before;
        close(added);
        throw failed;
      }
      Map<String, List<ResourceCache>> removed = before.cachesMissingIn(after);
      // Set before the caches are replaced: their watches must not report a later revision as seen.
      long last = applied.get();
      removed.values().forEach(caches -> caches.forEach(cache -> cache.setLastRevision(last)));
      resources = after;
      close(removed);
      if (closed) {
        close(added);
      }
    } finally {
      loading.unlock();
    }
  }

  /// The caches of a resource's versions share the stored objects, and index the same fields.
  private static VersionContext contextOf(Collection<ResourceCache> caches) {
    return caches.iterator().next().versionContext();
  }

  private ObjectVersion load(ObjectKey key, Entry entry, Collection<ResourceCache> caches) {
    ParsedObjectCache shared =
        sharesLoadedObjects ? ParsedObjectCache.of(entry.value()) : ParsedObjectCache.NONE;
    return ObjectVersion.load(key, entry.modRevision(), entry.value(), shared, contextOf(caches));
  }

  private static void close(Map<String, List<ResourceCache>> caches) {
    caches.values().forEach(sameResource -> sameResource.forEach(ResourceCache::close));
  }

  /// Loads the objects of one resource from this member of the store, which is at least as new as
  /// the changes that it has reported.
  private void loadResource(String prefix, Collection<ResourceCache> caches)
      throws StorageException {
    Page page = listAll(prefix);
    List<ObjectVersion> objects = new ArrayList<>(page.entries().size());
    Map<ObjectKey, String> unreadableObjects = new HashMap<>();
    for (Entry entry : page.entries()) {
      ObjectKey key = StorageKeys.parse(entry.key().utf8().substring(prefix.length()));
      Optional<String> undecryptable = UnreadableValue.reasonOf(entry.value());
      if (undecryptable.isPresent()) {
        unreadableObjects.put(key, undecryptable.get());
        continue;
      }
      try {
        objects.add(load(key, entry, caches));
      } catch (UncheckedIOException fileFailed) {
        throw fileFailed;
      } catch (RuntimeException unreadable) {
        // The other objects, and all other resources, remain available.
        LOG.atError()
            .setCause(unreadable)
            .addKeyValue("key", entry.key().utf8())
            .log("cannot decode a stored object; skipping it");
      }
    }
    for (ResourceCache cache : caches) {
      cache.load(objects, page.revision());
      cache.replaceUnreadable(unreadableObjects);
    }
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
    var _ = listAll(prefix);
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
  private void reloadResource(String prefix, Collection<ResourceCache> caches) {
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

  /// Loads all objects and starts the watch on the store. After a failure it may be called again.
  void start() throws StorageException {
    long revision = loadAll(ListOptions.latest());
    follow(revision, () -> revision);
  }

  void shareLoadedObjects(boolean shares) {
    sharesLoadedObjects = shares;
  }

  void onCommit(LongConsumer listener) {
    commitListener = listener;
  }

  boolean isReady() {
    return loaded && !closed;
  }

  /// Whether the watch on the store is running and has delivered the changes that it missed; true
  /// also during a short interruption.
  boolean isFollowing() {
    if (applied.get() >= resumedRevision) {
      return true;
    }
    requestProgress();
    return System.nanoTime() - interruptedAt < SHORT_BREAK_NANOS;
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

  /// The revision up to which the cache is complete.
  long appliedRevision() {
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
    if (closed || !loaded || newest.isEmpty()) {
      return true;
    }
    if (applied.get() < newest.getAsLong()) {
      requestProgress();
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
        if (closed) {
          throw new StorageException(StorageException.Code.CLOSED, "the server is stopping");
        }
        long remaining = deadline.remaining().toNanos();
        if (remaining <= 0) {
          throw new StorageException(
              StorageException.Code.TIMEOUT,
              "the cache is at revision " + applied.get() + " and is waiting for " + revision);
        }
        // Repeated, since the revision may reach this member of the store only later.
        requestProgress();
        applied.await(revision, Math.min(remaining, PROGRESS_REQUEST_NANOS));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "interrupted", e);
    }
  }

  void awaitProgress() throws InterruptedException {
    long before = applied.get();
    while (isApplyingChange && applied.get() == before && !closed) {
      applied.await(before + 1, PROGRESS_REQUEST_NANOS);
    }
  }

  /// Requests a progress notification: revisions that changed no object are reported only on
  /// request.
  private void requestProgress() {
    Subscription current = subscription;
    if (current != null) {
      current.requestProgress();
    }
  }

  /// Replaces all objects by those in the store, and returns their revision.
  private long loadAll(ListOptions options) throws StorageException {
    loading.lock();
    try {
      Page page = store.list(KeyRange.prefix(ROOT), options);
      if (page.revision() < applied.get()) {
        throw new StorageException(
            StorageException.Code.TIMEOUT,
            "the store is at revision " + page.revision() + ", behind " + applied.get());
      }
      replaceAll(page);
      advance(page.revision());
      loaded = true;
      return page.revision();
    } catch (UncheckedIOException fileFailed) {
      throw StorageException.unreadableValue(fileFailed);
    } finally {
      loading.unlock();
    }
  }

  private void replaceAll(Page page) {
    Map<ResourceCache, List<ObjectVersion>> objects = new HashMap<>();
    Map<ResourceCache, Map<ObjectKey, String>> unreadable = new HashMap<>();
    for (LoadedEntry entry : decodeAll(page.entries())) {
      for (ResourceCache cache : entry.key().caches()) {
        entry.object().ifPresent(objects.computeIfAbsent(cache, _ -> new ArrayList<>())::add);
        Map<ObjectKey, String> reasons = unreadable.computeIfAbsent(cache, _ -> new HashMap<>());
        entry.undecryptable().ifPresent(reason -> reasons.put(entry.key().objectKey(), reason));
      }
    }
    for (ResourceCache cache : resources.caches()) {
      cache.load(objects.getOrDefault(cache, List.of()), page.revision());
      cache.replaceUnreadable(unreadable.getOrDefault(cache, Map.of()));
    }
  }

  /// @param undecryptable why the object cannot be decrypted
  private record LoadedEntry(
      CachedResources.CachedKey key,
      Optional<ObjectVersion> object,
      Optional<String> undecryptable) {}

  /// Decodes the entries of the cached resources, in order.
  private List<LoadedEntry> decodeAll(List<Entry> entries) {
    CachedResources current = resources;
    return ResourceCache.parallelIfMany(entries)
        .flatMap(entry -> current.find(entry.key()).map(key -> decode(entry, key)).stream())
        .toList();
  }

  private LoadedEntry decode(Entry entry, CachedResources.CachedKey key) {
    Optional<String> undecryptable = UnreadableValue.reasonOf(entry.value());
    undecryptable.ifPresent(reason -> logUndecryptable(entry, reason));
    return new LoadedEntry(
        key, undecryptable.isPresent() ? Optional.empty() : tryDecode(entry, key), undecryptable);
  }

  private static void logUndecryptable(Entry entry, String reason) {
    LOG.atError()
        .addKeyValue("key", entry.key().utf8())
        .addKeyValue("reason", reason)
        .log("cannot decrypt a stored object; add its key to the encryption configuration");
  }

  /// Decodes an object. A custom object that cannot be decoded is left out, so that all others
  /// remain available.
  private Optional<ObjectVersion> tryDecode(Entry entry, CachedResources.CachedKey key) {
    try {
      return Optional.of(load(key.objectKey(), entry, key.caches()));
    } catch (UncheckedIOException fileFailed) {
      throw fileFailed;
    } catch (RuntimeException unreadable) {
      if (key.caches().stream().anyMatch(cache -> !cache.conversion().mayFail())) {
        throw unreadable;
      }
      LOG.atError()
          .setCause(unreadable)
          .addKeyValue("key", entry.key().utf8())
          .log("cannot decode a stored object; skipping it");
      return Optional.empty();
    }
  }

  /// @param target returns the revision at which the watch has caught up
  private void follow(long after, LongSupplier target) throws StorageException {
    StoreListener listener = new StoreListener();
    newestListener = listener;
    Subscription started = store.watch(KeyRange.prefix(ROOT), after, WITHOUT_PREVIOUS, listener);
    long newest = target.getAsLong();
    lock.lock();
    try {
      // The watch may end, and the next one begin, before `watch` has returned.
      if (newestListener == listener) {
        subscription = started;
        resumedRevision = newest;
      }
    } finally {
      lock.unlock();
    }
    if (closed) {
      started.close();
    } else if (newest > after) {
      started.requestProgress();
    }
  }

  private void markInterrupted() {
    lock.lock();
    try {
      // A watch that ends before it has caught up continues the earlier interruption.
      if (applied.get() >= resumedRevision) {
        interruptedAt = System.nanoTime();
      }
      resumedRevision = Long.MAX_VALUE;
      newestListener = null;
    } finally {
      lock.unlock();
    }
  }

  private void advance(long revision) {
    pending.forgetUpTo(revision);
    applied.advance(revision);
  }

  /// The change of one object, and the cache it belongs to.
  private record CacheUpdate(ResourceCache cache, Update update) {}

  /// Applies the store's changes to the caches, one batch after the other.
  private final class StoreListener implements ChangeListener {
    @Override
    public void changed(ChangeBatch batch) {
      if (!batch.progress()) {
        commitListener.accept(batch.revision());
      }
      applying.lock();
      try {
        isApplyingChange = true;
        apply(batch);
      } finally {
        isApplyingChange = false;
        applying.unlock();
      }
      advance(batch.revision());
    }

    private void apply(ChangeBatch batch) {
      // Read once: all changes of a commit go to the same caches.
      CachedResources current = resources;
      if (batch.events().size() == 1) {
        for (CacheUpdate cacheUpdate : cacheUpdates(batch.events().getFirst(), current)) {
          cacheUpdate.cache().apply(batch.revision(), List.of(cacheUpdate.update()));
        }
      } else {
        Map<ResourceCache, List<Update>> byCache = new LinkedHashMap<>();
        for (Event event : batch.events()) {
          for (CacheUpdate cacheUpdate : cacheUpdates(event, current)) {
            byCache
                .computeIfAbsent(cacheUpdate.cache(), _ -> new ArrayList<>())
                .add(cacheUpdate.update());
          }
        }
        byCache.forEach((cache, updates) -> cache.apply(batch.revision(), updates));
      }
    }

    /// Returns the change for each cache of the event's resource. A value that cannot be decoded,
    /// which only a damaged store or a newer server can have written, is skipped: its object stays
    /// as it was, all others remain available, and a write of this one fails.
    private List<CacheUpdate> cacheUpdates(Event event, CachedResources current) {
      Optional<CachedResources.CachedKey> key = current.find(event.key());
      if (key.isEmpty()) {
        return List.of();
      }
      Optional<String> undecryptable =
          event instanceof Event.Put put
              ? UnreadableValue.reasonOf(put.entry().value())
              : Optional.empty();
      if (undecryptable.isPresent() && event instanceof Event.Put put) {
        logUndecryptable(put.entry(), undecryptable.get());
        for (ResourceCache cache : key.get().caches()) {
          cache.markUnreadable(key.get().objectKey(), undecryptable.get());
        }
        return List.of();
      }
      try {
        Update update = new Update(key.get().objectKey(), objectAfter(event, key.get()));
        List<CacheUpdate> updates = new ArrayList<>(key.get().caches().size());
        for (ResourceCache cache : key.get().caches()) {
          updates.add(new CacheUpdate(cache, update));
        }
        return updates;
      } catch (UncheckedIOException fileFailed) {
        throw fileFailed;
      } catch (RuntimeException unreadable) {
        LOG.atError()
            .setCause(unreadable)
            .addKeyValue("key", event.key().utf8())
            .log("cannot decode a stored object; serving its previous version");
        return List.of();
      }
    }

    private Optional<ObjectVersion> objectAfter(Event event, CachedResources.CachedKey key) {
      return switch (event) {
        case Event.Deleted deleted -> Optional.empty();
        case Event.Put(Entry entry, Optional<Entry> previous) ->
            pending
                .find(entry.key(), entry.modRevision(), entry.value())
                .or(
                    () ->
                        Optional.of(
                            ObjectVersion.decode(
                                key.objectKey(),
                                entry.modRevision(),
                                entry.value(),
                                contextOf(key.caches()))));
      };
    }

    @Override
    public void ended(Optional<StorageException> cause) {
      if (!closed) {
        markInterrupted();
        LOG.atWarn()
            .addKeyValue("cause", cause.map(Throwable::getMessage).orElse("closed"))
            .addKeyValue("revision", applied.get())
            .log("the watch on the store ended; resuming it");
        // The next watch begins with the same change, so it is likely to fail as well.
        boolean isCorrupt =
            cause.filter(e -> e.reason() == StorageException.Code.CORRUPT).isPresent();
        long pause = isCorrupt ? CORRUPT_RETRY_MILLIS : 0;
        Thread.ofVirtual().name("watch-cache-resume").start(() -> resume(pause));
      }
    }
  }

  /// Resumes the watch from the last revision or, when changes since then are compacted, loads all
  /// objects again.
  private void resume(long firstPauseMillis) {
    long nextLog = System.nanoTime() + LOG_EVERY_NANOS;
    for (long millis = firstPauseMillis; pause(millis) && !closed; millis = RETRY_MILLIS) {
      StorageException cause;
      try {
        follow(applied.get(), this::revision);
        return;
      } catch (StorageException e) {
        cause = e;
      }
      if (cause.reason() == StorageException.Code.COMPACTED) {
        try {
          reloadAll();
          return;
        } catch (StorageException e) {
          cause = e;
        }
      }
      if (System.nanoTime() - nextLog >= 0) {
        nextLog = System.nanoTime() + LOG_EVERY_NANOS;
        LOG.atWarn()
            .addKeyValue("cause", cause.getMessage())
            .addKeyValue("revision", applied.get())
            .log("cannot watch the store; retrying");
      }
    }
  }

  /// @return false if the thread was interrupted
  private static boolean pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Loads all objects again from this member of the store. They may be older than the leader's:
  /// consistent reads wait for the newest revision anyway.
  private void reloadAll() throws StorageException {
    LOG.atWarn()
        .addKeyValue("revision", applied.get())
        .log("revision compacted; reloading the watch cache and closing all watches");
    follow(loadAll(StoreListOptions.wholeRange(ReadOptions.local())), this::revision);
  }

  /// Ends all watches and the watch on the store.
  @Override
  public void close() {
    closed = true;
    Subscription current = subscription;
    if (current != null) {
      current.close();
    }
    resources.caches().forEach(ResourceCache::close);
    timer.close();
    applied.close();
  }

  void endWatches() {
    resources.caches().forEach(ResourceCache::endWatches);
  }
}
