package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.metrics.StorageMetrics.ResourceMeter;
import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Encodes objects and commits them to the store, for [ObjectStoreWriter]. Thread-safe; blocks.
final class ObjectCommitter {
  /// The revision that a commit expects of an object that must not exist.
  static final long ABSENT = 0;

  private static final long NO_LEASE = 0;

  /// Half of etcd's default limit. Protobuf is rarely larger than JSON, and never by that much.
  private static final int LARGE = 3 << 18;

  /// The size of the largest request body. An object that its `managedFields` made larger could not
  /// be sent back in an update, so it is stored without them, as kube-apiserver does when etcd
  /// refuses it. Those of an applied object stay: the next apply could not remove fields otherwise.
  private static final int LARGEST_WITH_MANAGERS = 3 << 20;

  private final Store store;
  private final SharedStoreLeases leases;
  private final PendingWrites pending;

  private final StorageMetrics metrics;
  private final Function<ResourceDefinition, ResourceCache> caches;
  private final Map<GroupVersionResource, Duration> timesToLive = new HashMap<>();

  /// @param caches returns the current cache of a resource, which has its conversion
  /// @param builtIn the resources among which some may expire
  ObjectCommitter(
      Store store,
      SharedStoreLeases leases,
      PendingWrites pending,
      StorageMetrics metrics,
      Function<ResourceDefinition, ResourceCache> caches,
      Collection<StoredResource> builtIn) {
    this.store = store;
    this.leases = leases;
    this.pending = pending;

    this.metrics = metrics;
    this.caches = caches;
    builtIn.forEach(each -> timesToLive.put(each.definition().address(), each.timeToLive()));
  }

  /// A write of an object, encoded for the store.
  record EncodedWrite(
      ResourceDefinition resource,
      Bytes storageKey,
      PendingWrites.Write write,
      List<RelatedWrite> related) {}

  EncodedWrite encode(ResourceDefinition resource, ObjectKey key, ObjectValue object) {
    return encode(
        resource, key, object, List.of(), UnaryOperator.identity(), UnaryOperator.identity());
  }

  /// @param complete changes the object after its conversion to the storage version
  EncodedWrite encode(
      ResourceDefinition resource,
      ObjectKey key,
      ObjectValue object,
      List<RelatedWrite> related,
      UnaryOperator<ObjectValue> complete,
      UnaryOperator<ObjectValue> ifLarge) {
    ResourceCache cache = caches.apply(resource);
    ObjectValue stored =
        complete.apply(cache.conversion().toStorage(ObjectVersion.withoutResourceVersion(object)));
    PendingWrites.Write write = newWrite(cache, key, stored);
    if (write.stored().length() >= LARGE) {
      ObjectValue fitting = ifLarge.apply(stored);
      write = fitting.equals(stored) ? write : newWrite(cache, key, fitting);
    }
    if (write.stored().length() > LARGEST_WITH_MANAGERS && !wasApplied(stored)) {
      write = newWrite(cache, key, stored.withoutAt("metadata", "managedFields"));
    }
    return new EncodedWrite(resource, StorageKeys.key(resource, key), write, related);
  }

  private static boolean wasApplied(ObjectValue object) {
    return object.items("metadata", "managedFields").stream()
        .anyMatch(
            entry ->
                entry instanceof ObjectValue manager
                    && manager.text("operation").orElse("").equals("Apply"));
  }

  private static PendingWrites.Write newWrite(
      ResourceCache cache, ObjectKey key, ObjectValue stored) {
    return new PendingWrites.Write(
        key, stored, Bytes.wrap(JsonWriter.write(stored)), cache.versionContext());
  }

  /// Stores an object if the stored one has the expected revision.
  CommitResult commit(EncodedWrite encoded, long expected, Deadline requestDeadline) {
    Bytes key = encoded.storageKey();
    Deadline deadline = StoreTimeouts.forCommit(requestDeadline);
    pending.begin(key, encoded.write());
    try {
      Duration ttl = timesToLive.getOrDefault(encoded.resource().address(), Duration.ZERO);
      if (ttl.isZero()) {
        return put(encoded, expected, NO_LEASE, deadline);
      }
      long lease = leases.lease(ttl, deadline);
      try {
        return put(encoded, expected, lease, deadline);
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.LEASE_NOT_FOUND) {
          throw e;
        }
        leases.forget(lease);
        return put(encoded, expected, leases.lease(ttl, deadline), deadline);
      }
    } catch (StorageException e) {
      throw StorageErrors.translateCommit(e);
    } finally {
      pending.end(key, encoded.write());
    }
  }

  private CommitResult put(EncodedWrite encoded, long expected, long lease, Deadline deadline)
      throws StorageException {
    Bytes key = encoded.storageKey();
    CommitResult result =
        commit(
            encoded.resource(),
            expected == ABSENT ? "create" : "update",
            newCommit(
                new Condition(key, expected),
                new Change.Put(key, encoded.write().stored(), lease),
                encoded.related(),
                deadline));
    if (result instanceof CommitResult.Committed committed) {
      pending.keepUntilCached(key, encoded.write(), committed.revision());
    }
    return result;
  }

  /// Commits a change, measured as the given operation.
  private CommitResult commit(ResourceDefinition resource, String operation, Commit commit)
      throws StorageException {
    ResourceMeter meter = metrics.of(resource.address());
    long began = System.nanoTime();
    try {
      return store.commit(commit);
    } catch (StorageException e) {
      meter.countRequestError(operation);
      throw e;
    } finally {
      meter.recordRequest(operation, System.nanoTime() - began);
      RequestTrace.spent(Latency.STORE, began);
      RequestTrace.completed("commit to the store");
    }
  }

  /// Returns the commit of a change together with its related writes. The condition on the object
  /// itself comes first.
  private Commit newCommit(
      Condition condition, Change change, List<RelatedWrite> related, Deadline deadline) {
    if (related.isEmpty()) {
      return new Commit(List.of(condition), List.of(change), deadline);
    }
    List<Condition> conditions = new ArrayList<>(List.of(condition));
    List<Change> changes = new ArrayList<>(List.of(change));
    for (RelatedWrite write : related) {
      conditions.add(new Condition(storageKey(write), write.revision()));
      changes.add(change(write));
    }
    return new Commit(conditions, changes, deadline);
  }

  private static Bytes storageKey(RelatedWrite write) {
    return StorageKeys.key(write.resource(), write.key());
  }

  private Change change(RelatedWrite write) {
    Bytes key = storageKey(write);
    return write
        .object()
        .map(
            object ->
                caches
                    .apply(write.resource())
                    .conversion()
                    .toStorage(ObjectVersion.withoutResourceVersion(object)))
        .<Change>map(stored -> new Change.Put(key, Bytes.wrap(JsonWriter.write(stored)), NO_LEASE))
        .orElseGet(() -> new Change.Delete(key));
  }

  /// Deletes an object if it has the expected revision.
  CommitResult commitDeletion(
      ResourceDefinition resource,
      ObjectKey key,
      long expected,
      List<RelatedWrite> related,
      Deadline deadline) {
    Bytes storageKey = StorageKeys.key(resource, key);
    try {
      return commit(
          resource,
          "delete",
          newCommit(
              new Condition(storageKey, expected),
              new Change.Delete(storageKey),
              related,
              StoreTimeouts.forCommit(deadline)));
    } catch (StorageException e) {
      throw StorageErrors.translateCommit(e);
    }
  }
}
