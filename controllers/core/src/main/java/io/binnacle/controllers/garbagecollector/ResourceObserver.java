package io.binnacle.controllers.garbagecollector;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the graph up to date with the objects of one resource, until [#end].
final class ResourceObserver implements ObjectReader.Observer {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceObserver.class);

  private final Kind kind;
  private final OwnerGraph graph;
  private final AbsentOwners absent;
  private final CountDownLatch firstSync = new CountDownLatch(1);
  private final long startNanos = System.nanoTime();

  /// The objects that have been reported since the start or the last restart. After the sync, all
  /// other objects of the kind are removed from the graph, and this is null until a restart.
  private @Nullable Set<ObjectKey> reported = new HashSet<>();

  private boolean ended;

  ResourceObserver(Kind kind, OwnerGraph graph, AbsentOwners absent) {
    this.kind = kind;
    this.graph = graph;
    this.absent = absent;
  }

  @Override
  public Set<String> observedFields() {
    return GraphNode.FIELDS;
  }

  @Override
  public boolean readsOtherFields() {
    return false;
  }

  @Override
  public synchronized void changed(ObjectKey key, ObjectValue object) {
    if (ended) {
      return;
    }
    if (reported != null) {
      reported.add(key);
    }
    GraphNode node = GraphNode.of(kind, key, object);
    if (!node.owners().isEmpty() && hasNewOwners(node)) {
      // An owner may have been undeleted, and its own report may come later than this one.
      for (OwnerRef owner : node.owners()) {
        absent.forget(
            graph.kindOf(owner), new ObjectKey(key.namespace(), owner.name()), owner.uid());
      }
    }
    graph.put(node);
  }

  private boolean hasNewOwners(GraphNode node) {
    return graph
        .find(kind.name(), node.key())
        .filter(known -> known.owners().equals(node.owners()))
        .isEmpty();
  }

  @Override
  public synchronized void removed(ObjectKey key) {
    if (ended) {
      return;
    }
    if (reported != null) {
      reported.remove(key);
    }
    // The removal queues the dependents, and their check needs to know that the owner is absent.
    graph
        .find(kind.name(), key)
        .filter(node -> graph.hasDependents(node.uid()))
        .ifPresent(node -> absent.add(kind.name(), key, node.uid(), /* isElsewhere= */ false));
    graph.remove(kind.name(), key);
    notifyAll();
  }

  @Override
  public synchronized void restarted() {
    reported = new HashSet<>();
  }

  @Override
  public synchronized void synced() {
    Set<ObjectKey> existing = reported;
    reported = null;
    if (existing != null && !ended) {
      graph.retain(kind.name(), existing);
    }
    notifyAll();
    firstSync.countDown();
  }

  Kind kind() {
    return kind;
  }

  /// Whether all objects have been reported since the start or the last restart.
  synchronized boolean isSynced() {
    return reported == null;
  }

  /// Waits until all objects that existed at the start are in the graph, at most until the timeout
  /// has passed since the start: custom resources that cannot be converted must not prevent the
  /// deletion of other garbage, and the waits for several such kinds must not add up.
  void awaitSync(Duration timeout) throws InterruptedException {
    long remaining = startNanos + timeout.toNanos() - System.nanoTime();
    if (!firstSync.await(remaining, TimeUnit.NANOSECONDS)) {
      stopWaiting();
    }
  }

  private synchronized void stopWaiting() {
    if (firstSync.getCount() > 0) {
      LOG.atWarn()
          .addKeyValue("kind", kind.name())
          .log("cannot read the objects of a kind; garbage collection continues for other kinds");
      firstSync.countDown();
    }
  }

  /// Waits until the last reports of a resource that is no longer served have arrived, at most for
  /// the timeout. Only they tell that its objects were deleted, so that their dependents are
  /// garbage: the API server cannot be asked any more.
  synchronized void awaitRemovals(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (graph.hasObjects(kind.name()) && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Ignores all further reports. The objects of the kind stay in the graph, for the next observer.
  synchronized void end() {
    ended = true;
    firstSync.countDown();
  }

  /// Ignores all further reports, and removes the objects of the kind from the graph.
  synchronized void endAndRemoveObjects() {
    end();
    graph.retain(kind.name(), Set.of());
  }
}
