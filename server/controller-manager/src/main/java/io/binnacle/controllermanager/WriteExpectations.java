package io.binnacle.controllermanager;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The writes of a controller that its informers may not have received yet, like upstream's
/// `ControllerExpectations`. Each reconciliation waits for them first, so that the controller does
/// not create or delete an object twice. Thread-safe.
final class WriteExpectations {
  /// Informers can lag for seconds on a busy machine. With a shorter timeout, controllers would
  /// then create objects twice.
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final Function<GroupVersionResource, Optional<SharedInformer>> informers;

  /// The newest revision of the created objects of each resource.
  private final Map<GroupVersionResource, Long> creations = new HashMap<>();

  private final Map<ChangedObject, Long> changes = new HashMap<>();
  private final Set<DeletedObject> deletions = new LinkedHashSet<>();

  private record ChangedObject(GroupVersionResource resource, ObjectKey key) {}

  /// @param finalized whether the controller removed the last finalizer, instead of requesting the
  ///   deletion
  private record DeletedObject(
      GroupVersionResource resource, ObjectKey key, String uid, boolean finalized) {

    boolean await(SharedInformer informer, long nanos) throws InterruptedException {
      return finalized
          ? informer.awaitFinalization(key, uid, nanos)
          : informer.awaitDeletion(key, uid, nanos);
    }
  }

  /// @param informers returns the informer of a resource if the controller reads it
  WriteExpectations(Function<GroupVersionResource, Optional<SharedInformer>> informers) {
    this.informers = informers;
  }

  /// Adds an object that was created.
  void addCreation(GroupVersionResource resource, ObjectValue created) {
    if (informers.apply(resource).isPresent()) {
      synchronized (this) {
        creations.merge(resource, SharedInformer.revision(created), Math::max);
      }
    }
  }

  /// Adds an object that was changed. The change may have deleted it, by removing its last
  /// finalizer. The response then has the previous resourceVersion, which the informer may already
  /// have, so waiting for that revision is not enough.
  void addChange(GroupVersionResource resource, ObjectKey key, ObjectValue changed) {
    if (informers.apply(resource).isPresent()) {
      synchronized (this) {
        changes.merge(
            new ChangedObject(resource, key), SharedInformer.revision(changed), Math::max);
        if (changed.text("metadata", "deletionTimestamp").isPresent()
            && changed.items("metadata", "finalizers").isEmpty()) {
          deletions.add(
              new DeletedObject(
                  resource,
                  key,
                  changed.text("metadata", "uid").orElse(""),
                  /* finalized= */ true));
        }
      }
    }
  }

  /// Adds an object that was deleted.
  ///
  /// @param uid the uid of the object, as the informer had it before the deletion
  void addDeletion(GroupVersionResource resource, ObjectKey key, String uid) {
    if (informers.apply(resource).isPresent()) {
      synchronized (this) {
        deletions.add(new DeletedObject(resource, key, uid, /* finalized= */ false));
      }
    }
  }

  /// Waits until the informers have received everything that was written before the call.
  ///
  /// @return false if they have not received it all before the timeout
  boolean awaitReceived() throws InterruptedException {
    Map<GroupVersionResource, Long> created;
    Map<ChangedObject, Long> changed;
    List<DeletedObject> deleted;
    synchronized (this) {
      if (creations.isEmpty() && changes.isEmpty() && deletions.isEmpty()) {
        return true;
      }
      created = new HashMap<>(creations);
      changed = new HashMap<>(changes);
      deleted = new ArrayList<>(deletions);
    }
    boolean received = awaitAll(created, changed, deleted);
    // What has not been received by now is not awaited again, since each retry would take as long.
    synchronized (this) {
      created.forEach(creations::remove);
      changed.forEach(changes::remove);
      deleted.forEach(deletions::remove);
    }
    return received;
  }

  private boolean awaitAll(
      Map<GroupVersionResource, Long> created,
      Map<ChangedObject, Long> changed,
      List<DeletedObject> deleted)
      throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    // Creations come first: until its creation has arrived, an object looks deleted.
    for (Map.Entry<GroupVersionResource, Long> entry : created.entrySet()) {
      Optional<SharedInformer> informer = informers.apply(entry.getKey());
      if (informer.isPresent()
          && !informer.get().awaitRevision(entry.getValue(), end - System.nanoTime())) {
        return false;
      }
    }
    for (Map.Entry<ChangedObject, Long> entry : changed.entrySet()) {
      ChangedObject object = entry.getKey();
      Optional<SharedInformer> informer = informers.apply(object.resource());
      if (informer.isPresent()
          && !informer.get().awaitChange(object.key(), entry.getValue(), end - System.nanoTime())) {
        return false;
      }
    }
    for (DeletedObject deletion : deleted) {
      Optional<SharedInformer> informer = informers.apply(deletion.resource());
      if (informer.isPresent() && !deletion.await(informer.get(), end - System.nanoTime())) {
        return false;
      }
    }
    return true;
  }
}
