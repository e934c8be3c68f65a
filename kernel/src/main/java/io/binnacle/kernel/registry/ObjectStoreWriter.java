package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.ObjectCommitter.ABSENT;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.registry.ObjectCommitter.EncodedWrite;
import io.binnacle.kernel.registry.ObjectStore.Readability;
import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectStore.WriteListener;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The writes of [ObjectStore], whose methods document them: commits that depend on the stored
/// revision, and what follows a conflict. Thread-safe; blocks.
final class ObjectStoreWriter {
  private final Store store;
  private final WatchCache cache;
  private final PendingWrites pending;
  private final ObjectCommitter committer;
  private final StaleStoredValues outdatedValues;
  private final StorageMetrics metrics;
  private final List<WriteListener> listeners = new CopyOnWriteArrayList<>();

  ObjectStoreWriter(
      Store store,
      WatchCache cache,
      PendingWrites pending,
      ObjectCommitter committer,
      StaleStoredValues outdatedValues,
      StorageMetrics metrics) {
    this.store = store;
    this.cache = cache;
    this.pending = pending;
    this.committer = committer;
    this.outdatedValues = outdatedValues;
    this.metrics = metrics;
  }

  void onWritten(WriteListener listener) {
    listeners.add(listener);
  }

  Optional<ObjectVersion> create(
      ResourceDefinition resource,
      ObjectKey key,
      ObjectValue object,
      List<RelatedWrite> related,
      UnaryOperator<ObjectValue> ifLarge,
      Deadline deadline) {
    EncodedWrite encoded =
        committer.encode(resource, key, object, related, UnaryOperator.identity(), ifLarge);
    return switch (committer.commit(encoded, ABSENT, deadline)) {
      case CommitResult.Committed committed -> {
        reportWrite(resource.address(), committed.revision());
        StorageConversion current;
        try {
          current = conversion(resource);
        } catch (ApiException gone) {
          // The CustomResourceDefinition has been deleted meanwhile, together with the objects that
          // existed then. Nothing else would ever delete this one.
          committer.commitDeletion(resource, key, committed.revision(), List.of(), deadline);
          throw gone;
        }
        yield Optional.of(encoded.write().version(committed.revision()).toServed(current));
      }
      case CommitResult.Conflict conflict -> {
        if (conflict.current().getFirst().isPresent()) {
          throw ApiErrors.alreadyExists(resource.address(), key.name());
        }
        catchUp(deadline);
        yield Optional.empty();
      }
    };
  }

  Optional<ObjectVersion> update(
      ResourceDefinition resource,
      ObjectKey key,
      Function<Optional<ObjectVersion>, UpdateAction> change,
      Deadline deadline) {
    // In this order, because a write is no longer pending once the cache has it.
    long written = pending.committedRevision(StorageKeys.key(resource, key));
    Optional<ObjectVersion> current = cache.cacheOf(resource).get(key);
    // The cache may lack a new object, or this server's last write. An attempt from that state
    // would conflict, but only after admission, whose warnings and webhook calls remain.
    boolean isNewest = current.isEmpty() || revision(current) < written;
    if (isNewest) {
      current = readNewest(resource, key, deadline);
    }
    return update(resource, key, current, isNewest, change, deadline);
  }

  /// @param start the state for the first attempt
  /// @param startIsNewest whether `start` was just read from the store
  Optional<ObjectVersion> update(
      ResourceDefinition resource,
      ObjectKey key,
      Optional<ObjectVersion> start,
      boolean startIsNewest,
      Function<Optional<ObjectVersion>, UpdateAction> change,
      Deadline deadline) {
    Optional<ObjectVersion> current = start;
    boolean isNewest = startIsNewest;
    while (true) {
      UpdateAction action;
      try {
        current.ifPresent(object -> ObjectMemory.reserveToChange(object.heapSize()));
        action = change.apply(current);
      } catch (ApiException refused) {
        // The reason may be that the cache is behind: try once more with the newest object.
        if (isNewest) {
          throw refused;
        }
        Optional<ObjectVersion> newest = readNewest(resource, key, deadline);
        isNewest = true;
        if (revision(newest) == revision(current)) {
          throw refused;
        }
        current = newest;
        continue;
      }
      if (action instanceof UpdateAction.None && !isNewest) {
        // Whether the update changes nothing must be decided on the newest object.
        Optional<ObjectVersion> newest = readNewest(resource, key, deadline);
        isNewest = true;
        if (revision(newest) != revision(current)) {
          current = newest;
          continue;
        }
      }
      UpdateOutcome outcome = tryWrite(resource, key, action, current, deadline);
      switch (outcome) {
        case UpdateOutcome.Done done -> {
          return done.object();
        }
        case UpdateOutcome.Conflicting conflict -> {
          current = conflict.current();
          isNewest = true;
        }
      }
      if (deadline.passed()) {
        throw ApiErrors.timeout(
            "too many conflicting updates; please try again", StorageErrors.RETRY_SECONDS);
      }
    }
  }

  boolean wouldChange(
      ResourceDefinition resource, ObjectVersion object, ObjectValue written, Deadline deadline) {
    try {
      if (outdatedValues.contains(StorageKeys.key(resource, object.key()), newest(deadline))) {
        return true;
      }
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
    boolean differsFromCached = !written.equals(object.value());
    if (!object.mayBeOutdated()) {
      return differsFromCached;
    }
    // Upstream first compares with the cached object, so fields that reading drops are always new.
    StorageConversion conversion = conversion(resource);
    if (differsFromCached
        && !conversion.toStorage(written).equals(conversion.toStorage(object.value()))) {
      return true;
    }
    // The cache has only the served form. If the object has changed since, the write conflicts.
    Optional<Entry> stored =
        readNewestEntry(resource, object.key(), deadline)
            .filter(entry -> entry.modRevision() == object.revision());
    if (stored.isEmpty() || UnreadableValue.reasonOf(stored.get().value()).isPresent()) {
      return true;
    }
    Bytes rewritten = committer.encode(resource, object.key(), written).write().stored();
    return !JsonReader.readStored(rewritten.unsafeArray())
        .equals(JsonReader.readStored(stored.get().value().unsafeArray()));
  }

  boolean isAsCreated(ResourceDefinition resource, ObjectKey key, Deadline deadline) {
    return readNewestEntry(resource, key, deadline)
        .filter(entry -> entry.createRevision() == entry.modRevision())
        .isPresent();
  }

  Readability deleteUnreadable(
      ResourceDefinition resource, ObjectKey key, boolean dryRun, Deadline deadline) {
    Optional<Entry> current = readNewestEntry(resource, key, deadline);
    while (current.flatMap(entry -> UnreadableValue.reasonOf(entry.value())).isPresent()) {
      if (dryRun) {
        return Readability.UNREADABLE;
      }
      long expected = current.orElseThrow().modRevision();
      switch (committer.commitDeletion(resource, key, expected, List.of(), deadline)) {
        case CommitResult.Committed committed -> {
          // Updates start from the cache, where the object must no longer be unreadable.
          catchUp(deadline);
          reportWrite(resource.address(), committed.revision());
          return Readability.UNREADABLE;
        }
        case CommitResult.Conflict conflict -> current = conflict.current().getFirst();
      }
    }
    return current.isPresent() ? Readability.READABLE : Readability.ABSENT;
  }

  private static long revision(Optional<ObjectVersion> object) {
    return object.map(ObjectVersion::revision).orElse(ABSENT);
  }

  private sealed interface UpdateOutcome {
    record Done(Optional<ObjectVersion> object) implements UpdateOutcome {}

    record Conflicting(Optional<ObjectVersion> current) implements UpdateOutcome {}
  }

  private UpdateOutcome tryWrite(
      ResourceDefinition resource,
      ObjectKey key,
      UpdateAction action,
      Optional<ObjectVersion> current,
      Deadline deadline) {
    long expected = revision(current);
    return switch (action) {
      case UpdateAction.None _ -> new UpdateOutcome.Done(current);
      case UpdateAction.Put put -> {
        Optional<ObjectValue> before =
            conversion(resource).isLossy(put.object()) || !put.keptFields().isEmpty()
                ? storedAt(resource, key, expected, deadline)
                : Optional.empty();
        EncodedWrite encoded =
            committer.encode(
                resource,
                key,
                put.object(),
                put.related(),
                converted ->
                    ObjectValues.copyMembers(converted, before.orElse(converted), put.keptFields()),
                put.ifLarge());
        if (before.isPresent()
            && before.get().equals(JsonReader.readStored(encoded.write().stored().unsafeArray()))
            && !wouldChange(
                resource, current.orElseThrow(), current.orElseThrow().value(), deadline)) {
          yield new UpdateOutcome.Done(current);
        }
        yield switch (committer.commit(encoded, expected, deadline)) {
          case CommitResult.Committed committed -> {
            reportWrite(resource.address(), committed.revision());
            ObjectVersion written =
                encoded.write().version(committed.revision()).toServed(conversion(resource));
            put.onStored().accept(written);
            yield new UpdateOutcome.Done(Optional.of(written));
          }
          case CommitResult.Conflict conflict ->
              handleConflict(resource, key, expected, conflict, deadline);
        };
      }
      case UpdateAction.Delete(ObjectValue last, List<RelatedWrite> related) -> {
        ObjectVersion stored = current.orElseThrow();
        // Before the commit, after which the resource may no longer be served.
        VersionContext context = cache.cacheOf(resource).versionContext();
        yield switch (committer.commitDeletion(resource, key, expected, related, deadline)) {
          case CommitResult.Committed committed -> {
            reportWrite(resource.address(), committed.revision());
            yield new UpdateOutcome.Done(
                Optional.of(stored.deleted(committed.revision(), last, context)));
          }
          case CommitResult.Conflict conflict ->
              handleConflict(resource, key, expected, conflict, deadline);
        };
      }
    };
  }

  /// Returns an object as it is stored; empty if it has changed, so that the commit conflicts.
  private Optional<ObjectValue> storedAt(
      ResourceDefinition resource, ObjectKey key, long revision, Deadline deadline) {
    return revision != ABSENT
        ? readNewestEntry(resource, key, deadline)
            .filter(entry -> entry.modRevision() == revision)
            .flatMap(ObjectStoreWriter::parse)
        : Optional.empty();
  }

  static Optional<ObjectValue> parse(Entry entry) {
    return Optional.of(entry.value())
        .filter(json -> UnreadableValue.reasonOf(json).isEmpty())
        .map(json -> JsonReader.readStored(json.unsafeArray()));
  }

  private UpdateOutcome handleConflict(
      ResourceDefinition resource,
      ObjectKey key,
      long expected,
      CommitResult.Conflict conflict,
      Deadline deadline) {
    Optional<ObjectVersion> current =
        conflict.current().getFirst().map(entry -> decode(resource, key, entry));
    if (revision(current) == expected) {
      // The conflict is about a related object: the next attempt must see its change.
      catchUp(deadline);
    }
    return new UpdateOutcome.Conflicting(current);
  }

  private StorageConversion conversion(ResourceDefinition resource) {
    return cache.cacheOf(resource).conversion();
  }

  private ObjectVersion decode(ResourceDefinition resource, ObjectKey key, Entry entry) {
    ResourceCache objects = cache.cacheOf(resource);
    return RequestTrace.measure(
            Latency.DECODING,
            () ->
                ObjectVersion.decode(
                    key, entry.modRevision(), entry.value(), objects.versionContext()))
        .toServed(objects.conversion());
  }

  /// Reads an object from the store instead of the cache.
  Optional<ObjectVersion> readNewest(
      ResourceDefinition resource, ObjectKey key, Deadline deadline) {
    return readNewestEntry(resource, key, deadline).map(entry -> decode(resource, key, entry));
  }

  Optional<Entry> readNewestEntry(ResourceDefinition resource, ObjectKey key, Deadline deadline) {
    long began = System.nanoTime();
    try {
      ReadResult result = store.read(StorageKeys.key(resource, key), newest(deadline));
      metrics.of(resource.address()).recordRequest("get", System.nanoTime() - began);
      RequestTrace.spent(Latency.STORE, began);
      RequestTrace.completed("read from the store");
      return result.entry();
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private void reportWrite(GroupVersionResource resource, long revision) {
    cache.expectEvent(resource, revision);
    listeners.forEach(listener -> listener.written(resource, revision));
  }

  private void catchUp(Deadline deadline) {
    try {
      cache.catchUp(deadline);
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private static ReadOptions newest(Deadline deadline) {
    return new ReadOptions(
        Consistency.LINEARIZABLE, OptionalLong.empty(), StoreTimeouts.forRead(deadline));
  }
}
