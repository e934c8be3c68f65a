package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.metrics.StorageMetrics.ResourceMeter;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches the objects of one resource with its recent changes, and passes changes on to watchers.
///
/// Objects are converted to the served version at one of three times. A conversion that may fail or
/// be slow, as a webhook's, runs in a [ConversionQueue], so that it delays no other resource.
/// Short-lived objects are converted when they are read. All others are converted as they arrive.
///
/// One thread applies the changes; any thread may call the other methods. Reads take no lock.
final class ResourceCache {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceCache.class);

  /// One in so many recent changes keeps the state after it. Each kept state holds a path of old
  /// nodes, which the garbage collector has to copy.
  private static final int CHANGES_PER_STATE = 32;

  static final int MIN_PARALLEL_ITEMS = 10_000;

  /// Guards the watchers, the recent changes, the fields that are not volatile, and writes of
  /// `state`. [WatchCache] has the lock order.
  private final ReentrantLock lock = new ReentrantLock();

  private final StorageConversion conversion;
  private final UnaryOperator<ObjectVersion> converter;
  private final LongSupplier reportedRevision;

  /// The revision up to which the cache has all changes, converted.
  private final LongSupplier completeRevision;

  private final Optional<ConversionQueue> conversions;
  private final UnreadableObjects unreadable;
  private final WatchTimer timer;
  private final RecentChanges recentChanges;
  private final ResourceMeter meter;
  private final VersionContext versionContext;
  private final FieldIndex emptyIndex;

  /// The changes in memory, the oldest first, for watches that resume after a short interruption.
  private final Deque<ObjectChange> recent = new ArrayDeque<>();

  private final WatcherIndex watchers;

  /// The open watchers that are not the server's own. Read without the lock.
  private final Set<Watcher> clientWatchers = ConcurrentHashMap.newKeySet();

  /// Changes up to this revision are no longer in `recent`.
  private long forgottenRevision;

  /// Commits that were reported before the objects were loaded.
  private final List<EarlyCommit> earlyCommits = new ArrayList<>();

  private long changeCount;
  private boolean loaded;
  private volatile State state = new State(0, ResourceSnapshot.NO_OBJECTS, FieldIndex.NONE);

  /// The cache gets no changes after this revision.
  private volatile long lastRevision = Long.MAX_VALUE;

  private volatile boolean closed;

  /// All objects after the newest change, and its revision. Both are in one reference, so that no
  /// reader gets objects that are newer than the revision.
  private record State(
      long revision, PersistentTree<ObjectKey, ObjectVersion> objects, FieldIndex index) {}

  private record EarlyCommit(long revision, List<Update> updates) {}

  /// The change of one object by a commit.
  ///
  /// @param after the object; empty when it is deleted
  record Update(ObjectKey key, Optional<ObjectVersion> after) {}

  /// @param reportedRevision the revision up to which the store has reported all changes
  /// @param timer runs the delayed actions of the watches
  /// @param recentChanges limits the recent changes of this cache together with those of the others
  /// @param reload reads the objects from the store again and passes them to [#load]
  ResourceCache(
      StoredResource resource,
      LongSupplier reportedRevision,
      WatchTimer timer,
      DerivedFormsCache formsCache,
      RecentChanges recentChanges,
      ResourceMeter meter,
      Consumer<ResourceCache> reload) {
    this.conversion = resource.conversion();
    this.unreadable = new UnreadableObjects(StorageKeys.prefix(resource.definition()));
    this.reportedRevision = reportedRevision;
    this.timer = timer;
    this.recentChanges = recentChanges;
    this.meter = meter;
    StorageTraits traits = resource.definition().storage();
    this.versionContext = new VersionContext(traits, formsCache, StorageConversion.none());
    if (traits.bypassesWatchCache() && !conversion.equals(StorageConversion.none())) {
      // Most of these short-lived objects expire before anybody reads them in this version.
      VersionContext converting = new VersionContext(traits, formsCache, conversion);
      this.converter = object -> object.toServedOnRead(converting);
    } else {
      this.converter = object -> object.toServed(conversion);
    }
    this.watchers = new WatcherIndex(traits.watcherIndexFields());
    this.emptyIndex =
        traits.indexesLists() ? FieldIndex.of(traits.indexedFields().getFirst()) : FieldIndex.NONE;
    this.conversions =
        conversion.mayFail()
            ? Optional.of(
                new ConversionQueue(
                    resource.definition().address().qualifiedResource(),
                    conversion,
                    this::receivedRevision,
                    new ConversionTarget(reload)))
            : Optional.empty();
    this.completeRevision =
        conversions
            .<LongSupplier>map(queue -> queue::appliedRevision)
            .orElse(this::receivedRevision);
  }

  /// Returns the revision up to which the cache has received all changes, converted or not.
  private long receivedRevision() {
    // Read before `lastRevision`, which is set before the first change that this cache misses.
    long revision = reportedRevision.getAsLong();
    return Math.min(revision, lastRevision);
  }

  /// Takes the objects that the [ConversionQueue] has converted.
  private final class ConversionTarget implements ConversionQueue.Target {
    private final Consumer<ResourceCache> reload;

    ConversionTarget(Consumer<ResourceCache> reload) {
      this.reload = reload;
    }

    @Override
    public void replace(long revision, List<ObjectVersion> served) {
      ResourceCache.this.replace(revision, served);
    }

    @Override
    public void apply(long revision, List<Update> served) {
      applyServed(revision, served);
    }

    @Override
    public void reload() {
      reload.accept(ResourceCache.this);
    }
  }

  StorageConversion conversion() {
    return conversion;
  }

  VersionContext versionContext() {
    return versionContext;
  }

  UnreadableObjects unreadable() {
    return unreadable;
  }

  /// @throws ApiException if the object cannot be decrypted
  Optional<ObjectVersion> get(ObjectKey key) {
    unreadable.requireReadable(key);
    return getReadable(key);
  }

  /// Returns an object unless it is missing or cannot be decrypted.
  Optional<ObjectVersion> getReadable(ObjectKey key) {
    return state.objects().get(key);
  }

  /// Returns the number of objects.
  int size() {
    return state.objects().size();
  }

  /// Returns the revision up to which the cache is complete.
  long appliedRevision() {
    return Math.max(completeRevision.getAsLong(), state.revision());
  }

  /// Returns all current objects.
  ///
  /// @param applied a revision up to which the changes of all resources have been applied
  ResourceSnapshot snapshot(long applied) {
    // Read first: an object stops being unreadable only after `state` has its new version.
    PersistentTree<ObjectKey, UnreadableObject> failed = unreadable.all();
    State current = state;
    return new ResourceSnapshot(
        Math.max(applied, current.revision()), current.objects(), current.index(), failed);
  }

  /// Returns the objects at a revision, if the recent changes reach back so far.
  Optional<PersistentTree<ObjectKey, ObjectVersion>> stateAt(long revision) {
    lock.lock();
    try {
      if (revision < forgottenRevision) {
        return Optional.empty();
      }
      // The changes to undo in the earliest known state that is not before the revision.
      List<ObjectChange> later = new ArrayList<>();
      PersistentTree<ObjectKey, ObjectVersion> objects = state.objects();
      for (ObjectChange change : recent.reversed()) {
        if (change.state().isPresent()) {
          objects = change.state().get();
          later.clear();
        }
        if (change.revision() <= revision) {
          break;
        }
        later.add(change);
      }
      for (ObjectChange change : later) {
        objects = change.undoIn(objects);
      }
      return Optional.of(objects);
    } finally {
      lock.unlock();
    }
  }

  /// Waits until the changes up to a revision, which the store has reported, are in the cache. Only
  /// conversions take time.
  void await(long revision, Deadline deadline) throws StorageException, ConversionQueue.Failure {
    if (conversions.isPresent()) {
      conversions.get().await(revision, deadline);
    }
  }

  /// Waits until the objects are loaded, at whatever revision.
  void awaitLoaded(Deadline deadline) throws StorageException, ConversionQueue.Failure {
    await(0, deadline);
  }

  /// Replaces all objects: at the start, and after a compaction of changes that this cache has not
  /// received. Ends all watches, since the changes they missed are unknown.
  ///
  /// @param stored the objects in the storage version
  void load(List<ObjectVersion> stored, long revision) {
    if (conversions.isPresent()) {
      conversions.get().load(revision, stored);
    } else {
      replace(revision, parallelIfMany(stored).map(converter).toList());
    }
  }

  /// Returns a stream that uses all CPU cores if there is enough to load.
  static <T> Stream<T> parallelIfMany(List<T> items) {
    return items.size() < MIN_PARALLEL_ITEMS ? items.stream() : items.parallelStream();
  }

  private void replace(long revision, List<ObjectVersion> objects) {
    PersistentTree<ObjectKey, ObjectVersion> byKey = ResourceSnapshot.NO_OBJECTS.withOnly(objects);
    FieldIndex index = emptyIndex.rebuiltFor(objects);
    List<Watcher> ended;
    List<EarlyCommit> missed;
    lock.lock();
    try {
      state = new State(revision, byKey, index);
      recent.clear();
      forgottenRevision = revision;
      ended = watchers.all();
      watchers.clear();
      missed = List.copyOf(earlyCommits);
      earlyCommits.clear();
      loaded = true;
      missed.forEach(commit -> applyServed(commit.revision(), commit.updates()));
    } finally {
      lock.unlock();
    }
    meter.countInitialization();
    ended.forEach(watcher -> watcher.fail(StorageErrors.tooOldVersion(revision, revision)));
  }

  /// Applies the changes of one commit and sends them to watchers: all or none, so that no watch
  /// ends between two changes of one revision.
  ///
  /// @param updates the changes, with objects in the storage version
  void apply(long revision, List<Update> updates) {
    if (conversions.isPresent()) {
      conversions.get().commit(revision, updates);
    } else {
      applyServed(
          revision,
          conversion.equals(StorageConversion.none())
              ? updates
              : updates.stream().flatMap(update -> toServed(update).stream()).toList());
    }
    if (!unreadable.isEmpty()) {
      updates.forEach(update -> forgetUnreadable(revision, update.key()));
    }
  }

  /// If an object that could not be decrypted was replaced or deleted, the recent changes no longer
  /// tell the whole history, so that lists and watches from before must read it from the store.
  private void forgetUnreadable(long revision, ObjectKey key) {
    if (unreadable.all().get(key).isEmpty()) {
      return;
    }
    lock.lock();
    try {
      recent.clear();
      forgottenRevision = Math.max(forgottenRevision, revision);
      unreadable.remove(key);
    } finally {
      lock.unlock();
    }
  }

  /// Records that a commit has written an object that cannot be decrypted.
  void markUnreadable(ObjectKey key, String reason) {
    unreadable.add(key, reason);
    forEachWatcher(watcher -> watcher.noticeUnreadable(Set.of(key)));
  }

  /// Records which objects a [#load] has left out. New watches may have begun since that load.
  void replaceUnreadable(Map<ObjectKey, String> reasons) {
    unreadable.replace(reasons);
    if (!reasons.isEmpty()) {
      forEachWatcher(watcher -> watcher.noticeUnreadable(reasons.keySet()));
    }
  }

  /// Returns the change in the served version; empty if the object cannot be converted, which then
  /// stays as it was: all other objects remain available, and a write of this one fails.
  private Optional<Update> toServed(Update update) {
    try {
      return Optional.of(new Update(update.key(), update.after().map(converter)));
    } catch (UncheckedIOException fileFailed) {
      // See EntryDecoder: the change is applied again.
      throw fileFailed;
    } catch (RuntimeException unreadable) {
      LOG.atError()
          .setCause(unreadable)
          .addKeyValue("key", update.key())
          .log("cannot convert a stored object; serving its previous version");
      return Optional.empty();
    }
  }

  private void applyServed(long revision, List<Update> updates) {
    lock.lock();
    try {
      if (!loaded) {
        earlyCommits.add(new EarlyCommit(revision, updates));
        return;
      }
      if (revision <= state.revision()) {
        // The objects were loaded with this change.
        return;
      }
      PersistentTree<ObjectKey, ObjectVersion> objects = state.objects();
      FieldIndex index = state.index();
      List<ObjectChange> changes = new ArrayList<>(updates.size());
      for (Update update : updates) {
        Optional<ObjectVersion> before = objects.get(update.key());
        Optional<ObjectVersion> after = update.after();
        if (after.isPresent() || before.isPresent()) {
          objects = after.isPresent() ? objects.with(after.get()) : objects.without(update.key());
          index = index.changed(after.map(ObjectVersion::key).orElse(update.key()), before, after);
          boolean keepsState = ++changeCount % CHANGES_PER_STATE == 0;
          changes.add(
              ObjectChange.of(
                  revision, after, before, keepsState ? Optional.of(objects) : Optional.empty()));
        }
      }
      if (changes.isEmpty()) {
        return;
      }
      state = new State(revision, objects, index);
      for (ObjectChange change : changes) {
        recent.addLast(change);
        recentChanges.add(this, change);
      }
      watchers.offer(changes);
      meter.countEvents(changes.size());
      changes.forEach(change -> change.before().ifPresent(ObjectVersion::replaced));
    } finally {
      lock.unlock();
    }
  }

  /// Forgets a change if it is the oldest one here.
  ///
  /// @return false if another thread uses the cache, so that nothing was done
  @SuppressWarnings("ReferenceEquality") // The objects may have been loaded again meanwhile.
  boolean tryForget(ObjectChange change) {
    if (!lock.tryLock()) {
      return false;
    }
    try {
      if (recent.peekFirst() == change) {
        recent.removeFirst();
        forgottenRevision = change.revision();
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Begins a watch whose first events are the current objects, as ADDED.
  Watcher watchEverything(String namespace, ObjectFilter filter) {
    return beginWatch(namespace, filter, /* reportsCurrentObjects= */ true);
  }

  /// Begins a watch whose first event is the next change.
  Watcher watchFromNow(String namespace, ObjectFilter filter) {
    return beginWatch(namespace, filter, /* reportsCurrentObjects= */ false);
  }

  private Watcher beginWatch(String namespace, ObjectFilter filter, boolean reportsCurrentObjects) {
    Watcher watcher;
    ResourceSnapshot current;
    lock.lock();
    try {
      watcher = addWatcher(namespace, filter);
      current = snapshot(completeRevision.getAsLong());
      watcher.beginAfter(current.revision());
    } finally {
      lock.unlock();
    }
    if (reportsCurrentObjects) {
      Iterable<ObjectVersion> candidates = current.candidatesAfter(namespace, "", filter);
      watcher.addInitial(
          StreamSupport.stream(candidates.spliterator(), /* parallel= */ false)
              .filter(filter)
              .map(
                  object ->
                      new WatchEvent(WatchEvent.Type.ADDED, object, /* hasManyWatchers= */ false)));
    }
    return watcher;
  }

  /// Begins a watch after a revision, if the recent changes reach back so far.
  ///
  /// @param older events up to that revision that were read from the store
  Optional<Watcher> watchAfter(
      String namespace, ObjectFilter filter, long revision, List<WatchEvent> older) {
    Watcher watcher;
    List<ObjectChange> missed;
    lock.lock();
    try {
      if (revision < forgottenRevision) {
        return Optional.empty();
      }
      watcher = addWatcher(namespace, filter);
      missed = recent.stream().filter(change -> change.revision() > revision).toList();
      watcher.beginAfter(Math.max(revision, state.revision()));
    } finally {
      lock.unlock();
    }
    watcher.addInitial(
        Stream.concat(
            older.stream(),
            missed.stream()
                .filter(change -> watcher.includes(change.newestVersion().key()))
                .flatMap(change -> change.eventFor(filter).stream())));
    return Optional.of(watcher);
  }

  private Watcher addWatcher(String namespace, ObjectFilter filter) {
    snapshot(0).requireReadable(namespace, filter);
    Watcher watcher =
        new Watcher(namespace, filter, completeRevision, timer, meter, new Registrations());
    watchers.add(watcher);
    clientWatchers.add(watcher);
    return watcher;
  }

  private final class Registrations implements Watcher.Owner {
    @Override
    public void becameInternal(Watcher watcher) {
      clientWatchers.remove(watcher);
    }

    @Override
    public void closed(Watcher watcher) {
      clientWatchers.remove(watcher);
      removeWatcher(watcher);
    }
  }

  boolean isWatchedByClients() {
    return !clientWatchers.isEmpty();
  }

  private void removeWatcher(Watcher watcher) {
    lock.lock();
    try {
      watchers.remove(watcher);
    } finally {
      lock.unlock();
    }
  }

  /// Sets the last revision whose changes this cache gets.
  void setLastRevision(long revision) {
    lastRevision = revision;
  }

  /// Whether the cache gets no changes any more.
  boolean isClosed() {
    return closed;
  }

  /// Ends the watches and drops the changes that have not been converted.
  void close() {
    closed = true;
    conversions.ifPresent(ConversionQueue::close);
    forEachWatcher(Watcher::close);
  }

  void endWatches() {
    forEachWatcher(Watcher::closeUnlessInternal);
  }

  private void forEachWatcher(Consumer<Watcher> action) {
    lock.lock();
    try {
      watchers.all().forEach(action);
    } finally {
      lock.unlock();
    }
  }
}
