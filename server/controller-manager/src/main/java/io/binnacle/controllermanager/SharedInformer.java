package io.binnacle.controllermanager;

import io.binnacle.kernel.registry.ObjectHandle;
import io.binnacle.kernel.registry.ObjectHandleObserver;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The informer of one resource, which all controllers share. To save memory, it keeps an
/// [ObjectHandle] of each object, and its value is created only when a controller reads it. One
/// thread reports the changes; reads take no lock.
///
/// Until the informer has synced, it only collects the handles, and its indexes are empty. Then one
/// [InformerReplay] serves all indexes and subscriptions that were added so far.
final class SharedInformer implements Informer, ObjectHandleObserver {
  /// With this many objects, a pass is worth waiting for other controllers and using all cores.
  static final int MANY_OBJECTS = 2000;

  /// Among many objects, those of this many last revisions are reconciled first. They are what
  /// clients wrote while no controller ran, and what the previous controllers had not finished.
  static final int RECENT_REVISIONS = 200;

  /// Sorts after every name of an object.
  private static final String AFTER_ALL_NAMES = "\uffff";

  private final GroupVersionResource resource;
  private final Runnable awaitListeners;
  private final AtomicLong deletions = new AtomicLong();

  /// Not a snapshot of the watch cache, which keeps none for each change: a trigger must see the
  /// objects as they are directly after its change, and the indexes must agree with them.
  private final ConcurrentNavigableMap<ObjectKey, ObjectHandle> objects =
      new ConcurrentSkipListMap<>();

  /// All indexes, also those among the newcomers.
  private final Map<Function<?, ?>, InformerIndex> indexesByFunction = new ConcurrentHashMap<>();

  // The listeners that receive changes.
  private final List<InformerIndex> indexes = new CopyOnWriteArrayList<>();
  private final List<TriggerSubscription> subscriptions = new CopyOnWriteArrayList<>();

  /// Held while a batch of changes is applied and passed on.
  private final ReentrantLock lock = new ReentrantLock();

  /// Signalled after each batch.
  private final Condition changed = lock.newCondition();

  /// The listeners that have not received the existing objects yet. Guarded by itself, as is the
  /// change of `synced`.
  private final List<InformerListener> newcomers = new ArrayList<>();

  /// Held while newcomers are admitted after the sync. Fair, so that the threads that one pass has
  /// served can all bring their next newcomers for the following pass.
  private final ReentrantLock admission = new ReentrantLock(/* fair= */ true);

  /// The newest revision that was applied. It becomes `newestRevision` at the end of its batch.
  private long appliedRevision;

  private volatile long newestRevision;
  private volatile boolean synced;

  /// Why a pass failed before the sync. Its listeners are lost and no caller waits to learn that,
  /// so the informer must never sync: their controllers would act on incomplete indexes.
  private volatile @Nullable RuntimeException syncFailure;

  /// The objects that have been reported since the source restarted; null unless it is reporting
  /// all objects again.
  private @Nullable Set<ObjectKey> reported;

  /// @param awaitListeners waits for the controllers that are about to add indexes and triggers
  SharedInformer(GroupVersionResource resource, Runnable awaitListeners) {
    this.resource = resource;
    this.awaitListeners = awaitListeners;
  }

  GroupVersionResource resource() {
    return resource;
  }

  int size() {
    return objects.size();
  }

  boolean canSync() {
    return syncFailure == null;
  }

  long deletions() {
    return deletions.get();
  }

  /// An object that was reported with its value.
  private record ReportedObject(ObjectKey key, ObjectValue value) implements ObjectHandle {
    @Override
    public long revision() {
      return SharedInformer.revision(value);
    }
  }

  @Override
  public void changed(ObjectKey key, ObjectValue object) {
    changed(new ReportedObject(key, object));
  }

  @Override
  public void inBatch(Runnable reports) {
    if (lock.isHeldByCurrentThread()) {
      reports.run();
      return;
    }
    lock.lock();
    try {
      reports.run();
    } finally {
      endBatch();
    }
  }

  private void endBatch() {
    try {
      subscriptions.forEach(TriggerSubscription::flush);
      // Set last: threads that wait for this revision read the indexes and the queues next.
      newestRevision = appliedRevision;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void changed(ObjectHandle object) {
    inBatch(() -> put(object));
  }

  private void put(ObjectHandle object) {
    if (reported != null) {
      reported.add(object.key());
    }
    ObjectHandle before = objects.get(object.key());
    if (before != null && before.revision() == object.revision()) {
      replaceHandle(before, object);
    } else {
      putChanged(before, object);
    }
    appliedRevision = Math.max(appliedRevision, object.revision());
  }

  private void putChanged(@Nullable ObjectHandle before, ObjectHandle object) {
    if (!hasListeners()) {
      objects.put(object.key(), object);
      return;
    }
    // Read first: if that fails, the object must still count as changed when it is reported again.
    ObjectValue current = object.value();
    Optional<ObjectValue> former = Optional.ofNullable(before).map(ObjectHandle::value);
    objects.put(object.key(), object);
    indexes.forEach(index -> index.put(object, former, current));
    notifySubscribers(former, Optional.of(current));
  }

  /// After a restart, objects that have not changed are reported again. The indexes still need the
  /// new handle, since the old one may keep a replaced file of the store open.
  @SuppressWarnings("ReferenceEquality")
  private void replaceHandle(ObjectHandle before, ObjectHandle same) {
    if (before != same && !indexes.isEmpty()) {
      ObjectValue value = same.value();
      indexes.forEach(index -> index.put(same, Optional.empty(), value));
    }
    objects.put(same.key(), same);
  }

  static long revision(ObjectValue object) {
    return object.text("metadata", "resourceVersion").map(Long::parseLong).orElse(0L);
  }

  @Override
  public void removed(ObjectKey key) {
    inBatch(() -> remove(key));
  }

  private void remove(ObjectKey key) {
    // Read first, as in `putChanged`.
    Optional<ObjectValue> former =
        Optional.ofNullable(objects.get(key)).filter(_ -> hasListeners()).map(ObjectHandle::value);
    objects.remove(key);
    deletions.incrementAndGet();
    if (former.isPresent()) {
      indexes.forEach(index -> index.remove(key, former.get()));
      notifySubscribers(former, Optional.empty());
    }
  }

  /// Whether anything needs the values of changed objects, which may have to be parsed.
  private boolean hasListeners() {
    return !indexes.isEmpty() || !subscriptions.isEmpty();
  }

  private void notifySubscribers(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    subscriptions.forEach(subscription -> subscription.changed(before, after));
  }

  @Override
  public void restarted() {
    inBatch(() -> reported = new HashSet<>());
  }

  @Override
  public void synced() {
    inBatch(this::removeUnreported);
    if (synced) {
      return;
    }
    if (syncFailure != null) {
      throw new IllegalStateException("cannot pass the objects to the controllers", syncFailure);
    }
    boolean isLarge = objects.size() >= MANY_OBJECTS;
    if (isLarge) {
      awaitListeners.run();
    }
    int threads = isLarge ? Runtime.getRuntime().availableProcessors() : 1;
    inBatch(() -> admitAllAndSync(threads));
  }

  private void admitAllAndSync(int threads) {
    try {
      while (!trySync()) {
        admitTogether(takeNewcomers(), threads);
      }
    } catch (RuntimeException failure) {
      syncFailure = failure;
      throw failure;
    }
  }

  private void removeUnreported() {
    Set<ObjectKey> existing = reported;
    reported = null;
    if (existing != null) {
      objects.keySet().stream().filter(key -> !existing.contains(key)).forEach(this::remove);
    }
  }

  private boolean trySync() {
    synchronized (newcomers) {
      synced = newcomers.isEmpty();
      return synced;
    }
  }

  private void addNewcomer(InformerListener listener) {
    synchronized (newcomers) {
      newcomers.add(listener);
    }
  }

  private boolean removeNewcomer(InformerListener listener) {
    synchronized (newcomers) {
      return newcomers.remove(listener);
    }
  }

  private List<InformerListener> takeNewcomers() {
    synchronized (newcomers) {
      List<InformerListener> taken = List.copyOf(newcomers);
      newcomers.clear();
      return taken;
    }
  }

  /// Adds the keys that `trigger` selects to `queue`: to its backlog for all existing objects, and
  /// ahead of that for each later change.
  ///
  /// @return ends the subscription
  Runnable subscribe(Trigger.Keys trigger, WorkQueue queue) {
    TriggerSubscription subscription = new TriggerSubscription(trigger, queue);
    addNewcomer(subscription);
    admitIfSynced(subscription);
    return () -> {
      subscription.close();
      removeNewcomer(subscription);
      subscriptions.remove(subscription);
    };
  }

  /// Passes the existing objects to a newcomer that the sync will not serve. One pass serves all
  /// newcomers that wait.
  private void admitIfSynced(InformerListener newcomer) {
    if (!synced) {
      return;
    }
    if (lock.isHeldByCurrentThread()) {
      // A trigger creates an index. The holder of `admission` may be waiting for this thread.
      if (removeNewcomer(newcomer)) {
        admitTogether(List.of(newcomer), 1);
      }
      return;
    }
    admission.lock();
    try {
      if (!newcomer.admitted().isDone()) {
        inBatch(() -> admitTogether(takeNewcomers(), 1));
      }
    } finally {
      admission.unlock();
    }
    newcomer.admitted().join();
  }

  private void admitTogether(List<InformerListener> waiting, int threads) {
    if (waiting.isEmpty()) {
      return;
    }
    try {
      long recentAfter =
          objects.size() < MANY_OBJECTS ? Long.MAX_VALUE : appliedRevision - RECENT_REVISIONS;
      new InformerReplay(waiting, threads, recentAfter).run(objects.values());
    } catch (RuntimeException | Error failure) {
      // In another pass they would get some objects twice, and controllers that count would err.
      indexesByFunction.values().removeAll(waiting);
      waiting.forEach(newcomer -> newcomer.admitted().completeExceptionally(failure));
      throw failure;
    }
    for (InformerListener newcomer : waiting) {
      switch (newcomer) {
        case InformerIndex index -> indexes.add(index);
        case TriggerSubscription subscription -> subscriptions.add(subscription);
      }
      newcomer.admitted().complete(null);
    }
    subscriptions.removeIf(TriggerSubscription::isClosed);
  }

  /// Waits until the informer has received a revision of an object that was written.
  ///
  /// @return false when the time has passed
  boolean awaitRevision(long revision, long nanos) throws InterruptedException {
    return newestRevision >= revision || await(() -> newestRevision >= revision, nanos);
  }

  /// Waits until the informer has received a revision of an object that was changed, or its
  /// deletion.
  ///
  /// @return false when the time has passed
  boolean awaitChange(ObjectKey key, long revision, long nanos) throws InterruptedException {
    return newestRevision >= revision
        || await(() -> newestRevision >= revision || !objects.containsKey(key), nanos);
  }

  /// Waits until the informer has received the deletion of an object, or the beginning of it.
  ///
  /// @return false when the time has passed
  boolean awaitDeletion(ObjectKey key, String uid, long nanos) throws InterruptedException {
    return await(
        () ->
            get(key)
                .filter(object -> object.text("metadata", "uid").equals(Optional.of(uid)))
                .filter(object -> object.text("metadata", "deletionTimestamp").isEmpty())
                .isEmpty(),
        nanos);
  }

  /// Waits until the informer has the object without finalizers, or has received its removal.
  ///
  /// @return false when the time has passed
  boolean awaitFinalization(ObjectKey key, String uid, long nanos) throws InterruptedException {
    return await(
        () ->
            get(key)
                .filter(object -> object.text("metadata", "uid").equals(Optional.of(uid)))
                .filter(object -> !object.items("metadata", "finalizers").isEmpty())
                .isEmpty(),
        nanos);
  }

  /// Waits until all objects that existed at the start have been received.
  ///
  /// @return false when the time has passed
  boolean awaitSync(long nanos) throws InterruptedException {
    return synced || await(() -> synced, nanos);
  }

  private boolean await(BooleanSupplier condition, long nanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long remaining = nanos;
      while (!condition.getAsBoolean()) {
        if (remaining <= 0) {
          return false;
        }
        remaining = changed.awaitNanos(remaining);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean hasSynced() {
    return synced;
  }

  @Override
  public Optional<ObjectValue> get(ObjectKey key) {
    ObjectHandle object = objects.get(key);
    if (object == null) {
      return Optional.empty();
    }
    ReconcileMemory.reserveToRead(object);
    return Optional.of(object.value());
  }

  @Override
  public List<ObjectValue> list(String namespace) {
    Map<ObjectKey, ObjectHandle> selected =
        namespace.isEmpty()
            ? objects
            : objects.subMap(
                new ObjectKey(namespace, ""), new ObjectKey(namespace, AFTER_ALL_NAMES));
    return ObjectHandle.valuesOf(List.copyOf(selected.values()));
  }

  @Override
  public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
    InformerIndex index = indexesByFunction.computeIfAbsent(values, _ -> newIndex(values));
    if (index.admitted().state() != Future.State.SUCCESS) {
      admitIfSynced(index);
    }
    return index;
  }

  private InformerIndex newIndex(Function<ObjectValue, ? extends Collection<String>> values) {
    InformerIndex index = new InformerIndex(values);
    addNewcomer(index);
    return index;
  }

  @Override
  public String toString() {
    return resource.qualifiedResource();
  }
}
