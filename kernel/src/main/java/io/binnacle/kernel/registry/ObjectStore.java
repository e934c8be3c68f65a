package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/// Reads, writes, lists and watches objects of any resource. Failures are [ApiException]s.
///
/// Thread-safe; blocks.
public final class ObjectStore implements AutoCloseable {
  /// The namespace for a watch of all namespaces, or of a cluster-scoped resource.
  public static final String ALL_NAMESPACES = "";

  private final HistoricalReads history;
  private final ObjectStoreWriter writer;
  private final WatchCache cache;
  private final Runnable unfollow;
  private final StorageMetrics metrics;
  private volatile HistoryLimit historyLimit = HistoryLimit.NONE;

  /// Is called after each write, before the response to it is sent.
  @FunctionalInterface
  public interface WriteListener {
    /// @param revision the revision of the write
    void written(GroupVersionResource resource, long revision);
  }

  /// @param resources the resources whose objects are cached as long as the store is open
  public ObjectStore(
      StorageBackend backend,
      Collection<StoredResource> resources,
      StorageMetrics metrics,
      ServerTime time) {
    this(backend, resources, new RecentChanges(), StaleStoredValues.NONE, metrics, time);
  }

  public ObjectStore(
      StorageBackend backend,
      Collection<StoredResource> resources,
      RecentChanges recentChanges,
      StaleStoredValues outdatedValues,
      StorageMetrics metrics,
      ServerTime time) {
    Store store = backend.store();
    PendingWrites pending = new PendingWrites();
    WatchTimer timer = new WatchTimer(time);

    this.metrics = metrics;
    this.history = new HistoricalReads(backend, metrics);
    this.cache =
        new WatchCache(
            store,
            pending,
            storedOnly(resources),
            timer,
            new DerivedFormsCache(timer),
            recentChanges,
            metrics);
    ObjectCommitter committer =
        new ObjectCommitter(
            store,
            new SharedStoreLeases(backend.leases(), time),
            pending,
            metrics,
            cache::cacheOf,
            resources);
    this.writer = new ObjectStoreWriter(store, cache, pending, committer, outdatedValues, metrics);
    metrics.showCaches(cache::states);
    this.unfollow = time.follow(cache);
  }

  /// Leaves out resources whose objects are never stored, such as access reviews.
  private static List<StoredResource> storedOnly(Collection<StoredResource> resources) {
    return resources.stream().filter(resource -> resource.definition().isStored()).toList();
  }

  /// Serves exactly these versions of some resources, besides the resources of the constructor.
  /// Returns when their objects are loaded. Ends the watches of versions that are changed or no
  /// longer served. A version hides one of the constructor that has the same address.
  ///
  /// @param changed all versions of a resource have the same storage path, which never changes
  public void replace(Map<GroupResource, List<StoredResource>> changed) throws StorageException {
    Map<GroupResource, List<StoredResource>> stored = new HashMap<>();
    changed.forEach((name, versions) -> stored.put(name, storedOnly(versions)));
    cache.replace(stored);
  }

  /// The key of an object in the store, whether it exists or not.
  public static String keyOf(ResourceDefinition resource, ObjectKey key) {
    return StorageKeys.prefix(resource) + StorageKeys.relative(key);
  }

  /// Adds a listener for the writes of this server.
  public void onWritten(WriteListener writeListener) {
    writer.onWritten(writeListener);
  }

  /// Sets the listener for the revision of each commit of any server. It is called before the cache
  /// has the commit, and must not block.
  public void onCommit(LongConsumer commitListener) {
    cache.onCommit(commitListener);
  }

  /// Sets whether the objects that are loaded from now on are parsed only once for all servers of
  /// the process that load them from copies of one store. Only what is loaded at startup is worth
  /// that memory, and the loads of custom resources, which others start, are part of it.
  public void shareLoadedObjects(boolean shares) {
    cache.shareLoadedObjects(shares);
  }

  /// Loads the watch cache and starts to follow the store. After a failure it may be called again.
  public void start() throws StorageException {
    cache.start();
  }

  /// Whether the watch cache is loaded.
  public boolean isReady() {
    return cache.isReady();
  }

  /// Returns how many objects a resource has; empty when it is not served any more.
  public OptionalInt count(ResourceDefinition resource) {
    return cache
        .findCache(resource)
        .map(objects -> OptionalInt.of(objects.size()))
        .orElse(OptionalInt.empty());
  }

  /// Whether the watch on the store is running, so that the cache is as new as this member's copy
  /// of the store.
  public boolean isFollowing() {
    return cache.isFollowing();
  }

  /// Ends the watches of clients. Reads and writes continue, and so do the observers they rely on.
  public void endWatches() {
    cache.endWatches();
  }

  /// Waits while the watch cache applies one change, but never for the store.
  public void awaitProgress() throws InterruptedException {
    cache.awaitProgress();
  }

  @Override
  public void close() {
    cache.close();
    unfollow.run();
  }

  /// The write that an update makes.
  public sealed interface UpdateAction {
    /// The object is stored; the store gives it its resourceVersion.
    ///
    /// @param related what is written in the same commit
    /// @param onStored gets the new version if this action is committed
    /// @param keptFields the top-level fields that stay as they are stored, and not as served
    /// @param ifLarge see [ObjectStore#create]
    record Put(
        ObjectValue object,
        List<RelatedWrite> related,
        Consumer<ObjectVersion> onStored,
        List<String> keptFields,
        UnaryOperator<ObjectValue> ifLarge)
        implements UpdateAction {
      public Put(
          ObjectValue object,
          List<RelatedWrite> related,
          Consumer<ObjectVersion> onStored,
          List<String> keptFields) {
        this(object, related, onStored, keptFields, UnaryOperator.identity());
      }

      public Put(ObjectValue object) {
        this(object, List.of(), _ -> {}, List.of());
      }
    }

    /// The object, which must exist, is deleted.
    ///
    /// @param last the last state of the object, for the response
    /// @param related what is written in the same commit
    record Delete(ObjectValue last, List<RelatedWrite> related) implements UpdateAction {
      public Delete(ObjectValue last) {
        this(last, List.of());
      }
    }

    /// Nothing is written.
    record None() implements UpdateAction {}
  }

  /// Another object that is written in the same commit: both are written, or neither.
  ///
  /// @param revision the expected revision of the stored object; 0 when there must be none
  /// @param object the object to store; empty to delete the stored one
  public record RelatedWrite(
      ResourceDefinition resource, ObjectKey key, long revision, Optional<ObjectValue> object) {}

  /// Creates an object.
  ///
  /// @throws ApiException 409 when the object exists already
  public ObjectVersion create(
      ResourceDefinition resource, ObjectKey key, ObjectValue object, Deadline deadline) {
    return create(resource, key, object, List.of(), UnaryOperator.identity(), deadline)
        .orElseThrow(() -> new IllegalStateException("conflict without a related write"));
  }

  /// Creates an object and writes others in the same commit.
  ///
  /// @param ifLarge gets an object that may be too large, in its storage version, and returns what
  ///   to store instead or throws
  /// @return empty when nothing was written because one of the others was changed meanwhile; the
  ///   cache then has that change
  /// @throws ApiException 409 when there is an object of that key
  public Optional<ObjectVersion> create(
      ResourceDefinition resource,
      ObjectKey key,
      ObjectValue object,
      List<RelatedWrite> related,
      UnaryOperator<ObjectValue> ifLarge,
      Deadline deadline) {
    return writer.create(resource, key, object, related, ifLarge, deadline);
  }

  /// Returns the cache of a resource, once it is as new as the version requires.
  private ResourceCache upToDateCache(
      ResourceDefinition resource, ListVersion version, Deadline deadline)
      throws StorageException, ConversionQueue.Failure {
    while (true) {
      ResourceCache objects = cache.cacheOf(resource);
      cache.retryUnreadable(resource, objects);
      switch (version) {
        case ListVersion.Latest _ -> {
          long began = System.nanoTime();
          long latest = cache.catchUp(deadline);
          objects.await(latest, StoreTimeouts.forRead(deadline));
          ReadBarrier.reached(latest);
          metrics.of(resource.address()).recordConsistentRead(System.nanoTime() - began);
          RequestTrace.spent(Latency.STORE, began);
        }
        case ListVersion.Any _ -> objects.awaitLoaded(StoreTimeouts.forRead(deadline));
        case ListVersion.NotOlderThan(long revision) -> awaitRevision(objects, revision, deadline);
        case ListVersion.Exact(long revision) -> awaitRevision(objects, revision, deadline);
      }
      // If the definition was changed meanwhile, another cache has replaced this one, which gets no
      // further changes.
      if (isCurrent(resource, objects)) {
        RequestTrace.completed("wait for the watch cache");
        return objects;
      }
    }
  }

  /// Returns whether a cache still gets the changes of its resource.
  ///
  /// @throws StorageException `CLOSED` when no cache does, since the server is stopping
  private boolean isCurrent(ResourceDefinition resource, ResourceCache objects)
      throws StorageException {
    // Read before the current cache is looked up: a cache is replaced before it is closed.
    boolean closed = objects.isClosed();
    if (cache.cacheOf(resource) != objects) {
      return false;
    }
    if (closed) {
      throw new StorageException(StorageException.Code.CLOSED, "the server is stopping");
    }
    return true;
  }

  /// Waits for a few seconds until the watch cache has received a revision. Objects that a webhook
  /// converts may arrive later. Needs no quorum.
  public void awaitCached(long revision, Deadline deadline) throws StorageException {
    cache.await(revision, StoreTimeouts.forVersion(deadline));
  }

  /// Returns the objects of a resource that are in memory, without waiting; empty if it is not
  /// served any more, or if some of them cannot be decrypted.
  public Optional<ResourceSnapshot> cached(ResourceDefinition resource) {
    return cache
        .findCache(resource)
        .filter(objects -> objects.unreadable().isEmpty())
        .map(objects -> objects.snapshot(0));
  }

  /// Returns how many objects of a resource cannot be decrypted, without waiting.
  public int unreadableCount(ResourceDefinition resource) {
    return cache.findCache(resource).map(objects -> objects.unreadable().all().size()).orElse(0);
  }

  /// Returns the objects of a namespace that are in memory and can be decrypted, without waiting.
  public Iterable<ObjectVersion> cachedReadable(ResourceDefinition resource, String namespace) {
    return cache
        .findCache(resource)
        .map(objects -> objects.snapshot(0).readableAfter(namespace, ""))
        .orElse(List.of());
  }

  /// Returns an object if it is in memory and can be decrypted, without waiting.
  public Optional<ObjectVersion> cachedReadable(ResourceDefinition resource, ObjectKey key) {
    return cache.findCache(resource).flatMap(objects -> objects.getReadable(key));
  }

  /// Reads an object.
  ///
  /// @param resourceVersion [ResourceVersions#NEWEST], [ResourceVersions#CACHED], or the oldest
  ///   acceptable one
  public Optional<ObjectVersion> get(
      ResourceDefinition resource, ObjectKey key, String resourceVersion, Deadline deadline) {
    if (key.name().indexOf('/') >= 0) {
      // Storage keys join namespace and name with a slash, so this name could match another object.
      return Optional.empty();
    }
    ListVersion version =
        switch (resourceVersion) {
          case ResourceVersions.NEWEST -> new ListVersion.Latest();
          case ResourceVersions.CACHED -> new ListVersion.Any();
          default -> new ListVersion.NotOlderThan(ResourceVersions.parse(resourceVersion));
        };
    try {
      ResourceCache objects = upToDateCache(resource, version, deadline);
      // The key of an unreadable object may be back before the cache tries it again.
      return objects.unreadable().all().get(key).isPresent()
          ? writer.readNewest(resource, key, deadline)
          : objects.getReadable(key);
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    } catch (ConversionQueue.Failure notConverted) {
      // Perhaps the webhook fails for another object only: read this one from the store.
      return writer.readNewest(resource, key, deadline);
    }
  }

  /// Changes an object, and tries again from the newest state after each conflict, as upstream's
  /// `GuaranteedUpdate` does.
  ///
  /// @param change returns the write for the stored object, which is empty if there is none; may be
  ///   called several times
  /// @return the stored object; after a deletion its last state; when nothing was written the
  ///   current object, or empty if there is none
  public Optional<ObjectVersion> update(
      ResourceDefinition resource,
      ObjectKey key,
      Function<Optional<ObjectVersion>, UpdateAction> change,
      Deadline deadline) {
    return writer.update(resource, key, change, deadline);
  }

  /// Changes an object again that the caller has just written, and that the cache may not have yet.
  public Optional<ObjectVersion> updateAgain(
      ResourceDefinition resource,
      ObjectVersion written,
      Function<Optional<ObjectVersion>, UpdateAction> change,
      Deadline deadline) {
    return writer.update(
        resource,
        written.key(),
        Optional.of(written),
        /* startIsNewest= */ false,
        change,
        deadline);
  }

  /// Returns whether writing an object back as it is served would change what is stored. This is
  /// how clients migrate objects to another storage version, and make defaults permanent.
  public boolean isOutdated(ResourceDefinition resource, ObjectVersion object, Deadline deadline) {
    return !isStoredAs(resource, object, object.value(), deadline);
  }

  /// Returns whether a write would leave the stored bytes of an object as they are.
  ///
  /// @param written the value of `object`, perhaps with fields that reading drops
  public boolean isStoredAs(
      ResourceDefinition resource, ObjectVersion object, ObjectValue written, Deadline deadline) {
    return !writer.wouldChange(resource, object, written, deadline);
  }

  /// Reads an object from the store, without its storage conversion.
  public Optional<ObjectValue> getUnconverted(ResourceDefinition resource, ObjectKey key) {
    return writer
        .readNewestEntry(resource, key, Deadline.usual())
        .flatMap(ObjectStoreWriter::parse);
  }

  /// Returns whether an object has not been written since its creation.
  public boolean isAsCreated(ResourceDefinition resource, ObjectKey key, Deadline deadline) {
    return writer.isAsCreated(resource, key, deadline);
  }

  /// Deletes an object that cannot be decrypted, whatever finalizers it may have.
  ///
  /// @return what the key had; only an unreadable object is deleted
  public Readability deleteUnreadable(
      ResourceDefinition resource, ObjectKey key, boolean dryRun, Deadline deadline) {
    return writer.deleteUnreadable(resource, key, dryRun, deadline);
  }

  public enum Readability {
    ABSENT,
    READABLE,
    UNREADABLE
  }

  /// Loads the objects of a resource again if one that could not be decrypted can be decrypted now.
  /// Every read does this too.
  ///
  /// @return whether some objects still cannot be decrypted
  boolean retryUnreadable(ResourceDefinition resource) {
    try {
      ResourceCache objects = cache.cacheOf(resource);
      cache.retryUnreadable(resource, objects);
      return !objects.unreadable().isEmpty();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  /// All objects of a resource at one revision.
  public ResourceSnapshot snapshot(
      ResourceDefinition resource, ListVersion version, Deadline deadline) {
    return snapshot(resource, version, Optional.empty(), deadline);
  }

  /// @param fallback if an object cannot be converted, only this namespace is read, from the store
  public ResourceSnapshot snapshot(
      ResourceDefinition resource,
      ListVersion version,
      Optional<String> fallback,
      Deadline deadline) {
    try {
      try {
        ResourceCache objects = upToDateCache(resource, version, deadline);
        return version instanceof ListVersion.Exact(long revision)
            ? history.snapshotAt(resource, objects, revision, deadline)
            : objects.snapshot(objects.appliedRevision());
      } catch (ConversionQueue.Failure notConverted) {
        OptionalLong revision =
            version instanceof ListVersion.Exact(long exact)
                ? OptionalLong.of(exact)
                : OptionalLong.empty();
        return history.read(
            resource,
            cache.cacheOf(resource),
            fallback.orElseThrow(notConverted::error),
            new ReadOptions(Consistency.LINEARIZABLE, revision, deadline));
      }
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  /// Sets the limit for [#requireVisibleHistory]. It may read from this store.
  public void limitHistory(HistoryLimit limit) {
    historyLimit = limit;
  }

  /// Checks that a client may list at an earlier revision, or watch from it. It may unless an
  /// object has changed since in the part that the [HistoryLimit] hides. Selectors do not count,
  /// because the result would tell which ones match a hidden object.
  ///
  /// @throws ApiException 410
  public void requireVisibleHistory(
      ResourceDefinition resource, String namespace, long revision, Deadline deadline) {
    long hidden = historyLimit.hiddenUpTo(resource, namespace, revision, deadline);
    if (hidden <= revision) {
      return;
    }
    WatchStart start = new WatchStart.After(revision);
    try (Watcher changes = watch(resource, namespace, ObjectFilter.READABLE, start, deadline)) {
      Watcher.Batch first = changes.take(1);
      if (first.ended() || first.events().stream().anyMatch(event -> event.revision() <= hidden)) {
        throw StorageErrors.tooOldVersion(revision, hidden);
      }
    }
  }

  /// Waits until the cache has reached a revision, which another server may have returned. Does not
  /// ask the store, so that it works without a quorum.
  private void awaitRevision(ResourceCache objects, long revision, Deadline deadline)
      throws StorageException, ConversionQueue.Failure {
    try {
      Deadline earlier = StoreTimeouts.forVersion(deadline);
      cache.await(revision, earlier);
      objects.await(revision, earlier);
    } catch (StorageException e) {
      if (e.reason() == StorageException.Code.TIMEOUT) {
        throw StorageErrors.tooLargeVersion(revision, cache.appliedRevision());
      }
      throw e;
    }
  }

  /// Records a list that was answered from the cache.
  ///
  /// @param examined the number of objects that its selectors were applied to
  public void recordList(ResourceDefinition resource, int examined, int returned) {
    metrics.of(resource.address()).recordList(examined, returned);
  }

  /// Where a watch starts.
  public sealed interface WatchStart {
    /// The first events are the existing objects, as ADDED.
    ///
    /// @param version how new the objects must be at least
    record Everything(ListVersion version) implements WatchStart {}

    /// The first event is the first change after the current state.
    ///
    /// @param version how new the current state must be at least
    record Now(ListVersion version) implements WatchStart {}

    /// The first event is the first change after a revision.
    record After(long revision) implements WatchStart {}
  }

  /// Watches the objects that pass a filter.
  ///
  /// @param namespace the namespace, or [#ALL_NAMESPACES]
  /// @throws ApiException 410 when changes since the start are compacted
  public Watcher watch(
      ResourceDefinition resource,
      String namespace,
      ObjectFilter filter,
      WatchStart start,
      Deadline deadline) {
    ListVersion version =
        switch (start) {
          case WatchStart.Everything(ListVersion required) -> required;
          case WatchStart.Now(ListVersion required) -> required;
          case WatchStart.After _ -> new ListVersion.Any();
        };
    try {
      while (true) {
        ResourceCache objects = upToDateCache(resource, version, deadline);
        Watcher watcher =
            switch (start) {
              case WatchStart.Everything _ -> objects.watchEverything(namespace, filter);
              case WatchStart.Now _ -> objects.watchFromNow(namespace, filter);
              case WatchStart.After(long revision) ->
                  history.watchAfter(resource, objects, namespace, filter, revision, deadline);
            };
        // Closing a cache ends its watches, but this one may have begun after that.
        if (isCurrent(resource, objects)) {
          return watcher;
        }
        watcher.close();
      }
    } catch (ConversionQueue.Failure notConverted) {
      throw notConverted.error();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }
}
