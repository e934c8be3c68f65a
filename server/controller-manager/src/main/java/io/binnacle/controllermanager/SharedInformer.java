package io.binnacle.controllermanager;

import io.binnacle.apimachinery.memory.ObjectMemory;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.registry.ObjectHandle;
import io.binnacle.kernel.registry.ObjectHandleObserver;
import io.binnacle.kernel.time.CooperativeYield;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The informer of one resource, which all controllers share. To save memory, it keeps an
/// [ObjectHandle] of each object, and its value is created only when a controller reads it. One
/// thread reports the changes; reads take no lock.
final class SharedInformer implements Informer, ObjectHandleObserver {
  private static final Logger LOG = LoggerFactory.getLogger(SharedInformer.class);

  /// Sorts after every name of an object.
  private static final String AFTER_ALL_NAMES = "\uffff";

  /// The heap size of an ordinary pod. The sizing guide covers any number of these.
  private static final long ORDINARY_BYTES = 64 << 10;

  private final GroupVersionResource resource;
  private final ConcurrentNavigableMap<ObjectKey, ObjectHandle> objects =
      new ConcurrentSkipListMap<>();
  private final Map<Function<?, ?>, ValueIndex> indexes = new ConcurrentHashMap<>();
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  /// Held while a change is applied and passed on.
  private final ReentrantLock lock = new ReentrantLock();

  /// Signalled after each change while somebody waits.
  private final Condition changed = lock.newCondition();

  /// The indexes and subscriptions that have not received the existing objects yet.
  private final Queue<Newcomer> newcomers = new ConcurrentLinkedQueue<>();

  /// Held while newcomers are admitted. Fair, so that the threads that one pass has served can all
  /// bring their next newcomers for the following pass.
  private final ReentrantLock admission = new ReentrantLock(/* fair= */ true);

  private int waiters;
  private volatile long newestRevision;
  private volatile boolean synced;

  /// The objects that have been reported since the source restarted; null unless it is reporting
  /// all objects again.
  private @Nullable Set<ObjectKey> reported;

  SharedInformer(GroupVersionResource resource) {
    this.resource = resource;
  }

  GroupVersionResource resource() {
    return resource;
  }

  /// Passes changes on to the queue of a controller, until it is closed.
  private record Subscription(ChangeTrigger.Keys trigger, ReconcileQueue queue) {
    void notify(Optional<ObjectValue> before, Optional<ObjectValue> after) {
      try {
        trigger.of(before, after).forEach(queue::add);
      } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError defect) {
        LOG.atLevel(PluginFailureLog.hasReported(defect) ? Level.DEBUG : Level.ERROR)
            .setCause(defect)
            .log("a controller's trigger failed; the change is not reconciled");
      }
    }
  }

  /// An index or a subscription.
  ///
  /// @param receive gets each existing object with its value
  /// @param join lets it get the changes that follow
  /// @param admitted the outcome of the pass that has included it
  private record Newcomer(
      BiConsumer<ObjectHandle, ObjectValue> receive,
      Runnable join,
      CompletableFuture<Void> admitted) {
    Newcomer(BiConsumer<ObjectHandle, ObjectValue> receive, Runnable join) {
      this(receive, join, new CompletableFuture<>());
    }
  }

  /// The objects by the values that a function returns for them.
  private static final class ValueIndex implements Index {
    private final Function<ObjectValue, ? extends Collection<String>> values;
    private final Map<String, ConcurrentNavigableMap<ObjectKey, ObjectHandle>> byValue =
        new ConcurrentHashMap<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    ValueIndex(Function<ObjectValue, ? extends Collection<String>> values) {
      this.values = values;
    }

    /// Returns the values of an object; none if they cannot be computed, so that an error of one
    /// controller does not stop the informer for all.
    private Set<String> valuesOf(ObjectValue object) {
      try {
        return Set.copyOf(values.apply(object));
      } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError defect) {
        LOG.atLevel(hasFailed.getAndSet(true) ? Level.DEBUG : Level.ERROR)
            .setCause(defect)
            .log("a controller's index function failed; an object is missing from the index");
        return Set.of();
      }
    }

    /// @param before the value of the version that `object` replaces
    void put(ObjectHandle object, Optional<ObjectValue> before, ObjectValue after) {
      Set<String> current = valuesOf(after);
      before.ifPresent(former -> remove(object.key(), former, current));
      for (String value : current) {
        byValue
            .computeIfAbsent(value, _ -> new ConcurrentSkipListMap<>())
            .put(object.key(), object);
      }
    }

    /// @param kept the values under which the object stays
    void remove(ObjectKey key, ObjectValue object, Set<String> kept) {
      for (String value : valuesOf(object)) {
        if (!kept.contains(value)) {
          byValue.computeIfPresent(
              value,
              (_, found) -> {
                found.remove(key);
                return found.isEmpty() ? null : found;
              });
        }
      }
    }

    @Override
    public List<ObjectValue> get(String value) {
      ConcurrentNavigableMap<ObjectKey, ObjectHandle> found = byValue.get(value);
      if (found == null) {
        return List.of();
      }
      // Controllers keep what they look up, such as all pods of a ReplicaSet.
      reserve(found.values());
      return list(found);
    }
  }

  /// Counts what objects take beyond ordinary ones against the memory of this reconciliation.
  private static void reserve(Collection<ObjectHandle> read) {
    if (!isBudgeted()) {
      return;
    }
    long excess = 0;
    for (ObjectHandle object : read) {
      excess += Math.max(0, object.heapSize() - ORDINARY_BYTES);
    }
    if (excess > 0) {
      RequestMemory.current().reserve(excess);
    }
  }

  /// False for triggers, which cannot be retried.
  private static boolean isBudgeted() {
    return !RequestMemory.current().equals(RequestMemory.UNLIMITED);
  }

  private static List<ObjectValue> list(Map<ObjectKey, ObjectHandle> objects) {
    return ObjectHandle.valuesOf(List.copyOf(objects.values()));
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
  public void changed(ObjectHandle object) {
    ObjectKey key = object.key();
    lock.lock();
    try {
      if (reported != null) {
        reported.add(key);
      }
      ObjectHandle before = objects.put(key, object);
      // After a restart, objects that have not changed are reported again.
      if (hasReaders() && (before == null || before.revision() != object.revision())) {
        Optional<ObjectValue> former = Optional.ofNullable(before).map(ObjectHandle::value);
        ObjectValue current = object.value();
        indexes.values().forEach(index -> index.put(object, former, current));
        notifySubscribers(former, Optional.of(current));
      }
      // Set after the indexes: threads that wait for this revision read them next.
      newestRevision = Math.max(newestRevision, object.revision());
      signal();
    } finally {
      lock.unlock();
    }
  }

  static long revision(ObjectValue object) {
    return object.text("metadata", "resourceVersion").map(Long::parseLong).orElse(0L);
  }

  @Override
  public void removed(ObjectKey key) {
    lock.lock();
    try {
      ObjectHandle before = objects.remove(key);
      if (before != null && hasReaders()) {
        ObjectValue former = before.value();
        indexes.values().forEach(index -> index.remove(key, former, Set.of()));
        notifySubscribers(Optional.of(former), Optional.empty());
      }
      signal();
    } finally {
      lock.unlock();
    }
  }

  /// Whether anything needs the values of changed objects, which may have to be parsed.
  private boolean hasReaders() {
    return !indexes.isEmpty() || !subscriptions.isEmpty();
  }

  private void notifySubscribers(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    subscriptions.forEach(subscription -> subscription.notify(before, after));
  }

  private void signal() {
    if (waiters > 0) {
      changed.signalAll();
    }
  }

  @Override
  public void restarted() {
    lock.lock();
    try {
      reported = new HashSet<>();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void synced() {
    lock.lock();
    try {
      Set<ObjectKey> existing = reported;
      reported = null;
      if (existing != null) {
        objects.keySet().stream().filter(key -> !existing.contains(key)).forEach(this::removed);
      }
      synced = true;
      signal();
    } finally {
      lock.unlock();
    }
  }

  /// Adds the keys that `trigger` selects to `queue`: for all current objects, and for each change
  /// from now on.
  ///
  /// @return ends the subscription
  Runnable subscribe(ChangeTrigger.Keys trigger, ReconcileQueue queue) {
    Subscription subscription = new Subscription(trigger, queue);
    admit(
        new Newcomer(
            (_, value) -> subscription.notify(Optional.empty(), Optional.of(value)),
            () -> subscriptions.add(subscription)));
    return () -> subscriptions.remove(subscription);
  }

  /// Passes the existing objects to a newcomer. A large cluster's objects must be parsed for that,
  /// and dozens of controllers start at once, so one pass serves all newcomers that wait.
  private void admit(Newcomer newcomer) {
    if (lock.isHeldByCurrentThread()) {
      // A trigger creates an index. The holder of `admission` may be waiting for this thread.
      admitTogether(List.of(newcomer));
      return;
    }
    newcomers.add(newcomer);
    admission.lock();
    try {
      if (!newcomer.admitted().isDone()) {
        admitWaiting();
      }
    } finally {
      admission.unlock();
    }
    newcomer.admitted().join();
  }

  private void admitWaiting() {
    lock.lock();
    try {
      List<Newcomer> waiting = List.copyOf(newcomers);
      newcomers.removeAll(waiting);
      try {
        admitTogether(waiting);
      } catch (RuntimeException | Error failure) {
        // In another pass they would get some objects twice, and controllers that count would err.
        waiting.forEach(newcomer -> newcomer.admitted().completeExceptionally(failure));
        throw failure;
      }
      waiting.forEach(newcomer -> newcomer.admitted().complete(null));
    } finally {
      lock.unlock();
    }
  }

  private void admitTogether(List<Newcomer> admitted) {
    int position = 0;
    for (ObjectHandle object : objects.values()) {
      CooperativeYield.giveWayAt(position++);
      ObjectValue value = object.value();
      admitted.forEach(newcomer -> newcomer.receive().accept(object, value));
    }
    admitted.forEach(newcomer -> newcomer.join().run());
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
      waiters++;
      long remaining = nanos;
      while (!condition.getAsBoolean()) {
        if (remaining <= 0) {
          return false;
        }
        remaining = changed.awaitNanos(remaining);
      }
      return true;
    } finally {
      waiters--;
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
    if (isBudgeted() && object.heapSize() > ORDINARY_BYTES) {
      ObjectMemory.reserveToRead(object.heapSize());
    }
    return Optional.of(object.value());
  }

  @Override
  public List<ObjectValue> list(String namespace) {
    return list(
        namespace.isEmpty()
            ? objects
            : objects.subMap(
                new ObjectKey(namespace, ""), new ObjectKey(namespace, AFTER_ALL_NAMES)));
  }

  @Override
  public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
    if (!indexes.containsKey(values)) {
      ValueIndex index = new ValueIndex(values);
      admit(
          new Newcomer(
              (object, value) -> index.put(object, Optional.empty(), value),
              () -> indexes.putIfAbsent(values, index)));
    }
    return Objects.requireNonNull(indexes.get(values));
  }

  @Override
  public String toString() {
    return resource.qualifiedResource();
  }
}
