package io.binnacle.controllermanager;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The writes of a controller that its informers may not have received yet, like upstream's
/// `ControllerExpectations`. Each reconciliation waits for them first, so that the controller does
/// not create or delete an object twice. Thread-safe.
final class WriteExpectations {
  /// Informers can lag for seconds on a busy machine. With a shorter timeout, controllers would
  /// then create objects twice.
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final ObjectKey ANY_KEY = new ObjectKey("", "");

  private final Function<GroupVersionResource, Optional<SharedInformer>> informers;

  /// The newest revision of each write; 0 where a deletion is awaited instead. Guarded by this.
  private final Map<Write, Long> writes = new HashMap<>();

  /// In the order of waiting: until its creation has arrived, an object looks deleted.
  private enum Kind {
    /// Stands for all created objects of a resource, since only the newest revision matters.
    CREATION,
    CHANGE,
    DELETION,
    /// The controller removed the last finalizer, instead of requesting the deletion.
    FINALIZATION
  }

  /// @param uid empty unless a deletion is awaited
  private record Write(Kind kind, GroupVersionResource resource, ObjectKey key, String uid) {
    boolean await(SharedInformer informer, long revision, long nanos) throws InterruptedException {
      return switch (kind) {
        case CREATION -> informer.awaitRevision(revision, nanos);
        case CHANGE -> informer.awaitChange(key, revision, nanos);
        case DELETION -> informer.awaitDeletion(key, uid, nanos);
        case FINALIZATION -> informer.awaitFinalization(key, uid, nanos);
      };
    }
  }

  /// @param informers returns the informer of a resource if the controller reads it
  WriteExpectations(Function<GroupVersionResource, Optional<SharedInformer>> informers) {
    this.informers = informers;
  }

  /// Adds an object that was created.
  void addCreation(GroupVersionResource resource, ObjectValue created) {
    if (informers.apply(resource).isPresent()) {
      add(new Write(Kind.CREATION, resource, ANY_KEY, ""), SharedInformer.revision(created));
    }
  }

  /// Adds an object that was changed. The change may have deleted it, by removing its last
  /// finalizer. The response then has the previous resourceVersion, which the informer may already
  /// have, so waiting for that revision is not enough.
  void addChange(GroupVersionResource resource, ObjectKey key, ObjectValue changed) {
    if (informers.apply(resource).isPresent()) {
      add(new Write(Kind.CHANGE, resource, key, ""), SharedInformer.revision(changed));
      if (Metadata.isBeingDeleted(changed) && Metadata.finalizers(changed).isEmpty()) {
        add(new Write(Kind.FINALIZATION, resource, key, Metadata.uid(changed)), 0);
      }
    }
  }

  /// Adds an object that was deleted.
  ///
  /// @param uid the uid of the object, as the informer had it before the deletion
  void addDeletion(GroupVersionResource resource, ObjectKey key, String uid) {
    if (informers.apply(resource).isPresent()) {
      add(new Write(Kind.DELETION, resource, key, uid), 0);
    }
  }

  private synchronized void add(Write write, long revision) {
    writes.merge(write, revision, Math::max);
  }

  /// Waits until the informers have received everything that was written before the call.
  ///
  /// @return false if they have not received it all before the timeout
  boolean awaitReceived() throws InterruptedException {
    Map<Write, Long> awaited;
    synchronized (this) {
      if (writes.isEmpty()) {
        return true;
      }
      awaited = new HashMap<>(writes);
    }
    boolean received = awaitAll(awaited);
    // What has not been received by now is not awaited again, since each retry would take as long.
    synchronized (this) {
      awaited.forEach(writes::remove);
    }
    return received;
  }

  private boolean awaitAll(Map<Write, Long> awaited) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    List<Map.Entry<Write, Long>> ordered = new ArrayList<>(awaited.entrySet());
    ordered.sort(Comparator.comparing(entry -> entry.getKey().kind()));
    for (Map.Entry<Write, Long> entry : ordered) {
      Write write = entry.getKey();
      Optional<SharedInformer> informer = informers.apply(write.resource());
      if (informer.isPresent()
          && !write.await(informer.get(), entry.getValue(), end - System.nanoTime())) {
        return false;
      }
    }
    return true;
  }
}
