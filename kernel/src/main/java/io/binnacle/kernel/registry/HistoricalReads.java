package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.memory.ParsedObjectCache;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Serves lists and watches that begin at an earlier revision: from the watch cache while it has
/// that revision, and otherwise from the store. Thread-safe; blocks.
final class HistoricalReads {
  /// An object's place in the store's page and in a snapshot.
  private static final long BYTES_PER_OBJECT = 64;

  private final Store store;
  private final Maintenance maintenance;

  private final StorageMetrics metrics;

  HistoricalReads(StorageBackend backend, StorageMetrics metrics) {
    this.store = backend.store();
    this.maintenance = backend.maintenance();

    this.metrics = metrics;
  }

  /// Returns the state at exactly this revision. Fails if the store has compacted it, even when the
  /// cache still has it: a `continue` token then works at every server or at none.
  ResourceSnapshot snapshotAt(
      ResourceDefinition resource, ResourceCache objects, long revision, Deadline deadline)
      throws StorageException {
    if (revision >= maintenance.compactedRevision()) {
      PersistentTree<ObjectKey, UnreadableObject> unreadable = objects.unreadable().all();
      Optional<PersistentTree<ObjectKey, ObjectVersion>> recent = objects.stateAt(revision);
      if (recent.isPresent()) {
        return new ResourceSnapshot(revision, recent.get(), FieldIndex.NONE, unreadable);
      }
    }
    return read(
        resource,
        objects,
        "",
        new ReadOptions(Consistency.LOCAL, OptionalLong.of(revision), deadline));
  }

  /// Reads the objects of a namespace from the store, or those of all namespaces.
  ResourceSnapshot read(
      ResourceDefinition resource, ResourceCache objects, String namespace, ReadOptions options)
      throws StorageException {
    String prefix = StorageKeys.prefix(resource);
    long began = System.nanoTime();
    Page page =
        store.list(
            KeyRange.prefix(Bytes.utf8(prefix + (namespace.isEmpty() ? "" : namespace + "/"))),
            StoreListOptions.wholeRange(options));
    RequestTrace.spent(Latency.STORE, began);
    long read = System.nanoTime();
    metrics.of(resource.address()).recordStoreList(page.entries().size(), read - began);
    RequestMemory memory = RequestMemory.current();
    memory.reserve(BYTES_PER_OBJECT * page.entries().size());
    List<ObjectVersion> served = new ArrayList<>(page.entries().size());
    List<ObjectVersion> stored = new ArrayList<>();
    PersistentTree<ObjectKey, UnreadableObject> unreadable = UnreadableObjects.NONE;
    for (Entry entry : page.entries()) {
      ObjectKey key = StorageKeys.parse(entry.key().utf8().substring(prefix.length()));
      // Most objects have not changed since. Each page of a list would load all of them again.
      Optional<ObjectVersion> cached = objects.getReadable(key);
      if (cached.isPresent() && cached.get().revision() == entry.modRevision()) {
        served.add(cached.get());
        continue;
      }
      HistoryReader.reserve(entry, objects.conversion(), memory);
      Optional<String> reason = UnreadableValue.reasonOf(entry.value());
      if (reason.isPresent()) {
        unreadable = unreadable.with(new UnreadableObject(prefix, key, reason.get()));
      } else {
        stored.add(
            ObjectVersion.load(
                key,
                entry.modRevision(),
                entry.value(),
                ParsedObjectCache.NONE,
                objects.versionContext()));
      }
    }
    RequestTrace.spent(Latency.DECODING, read);
    served.addAll(ObjectVersion.toServed(stored, objects.conversion()));
    return new ResourceSnapshot(
        options.atRevision().orElse(page.revision()),
        ResourceSnapshot.NO_OBJECTS.withOnly(served),
        FieldIndex.NONE,
        unreadable);
  }

  /// Starts a watch whose first event is the first change after a revision.
  Watcher watchAfter(
      ResourceDefinition resource,
      ResourceCache objects,
      String namespace,
      ObjectFilter filter,
      long revision,
      Deadline deadline)
      throws StorageException {
    String prefix = StorageKeys.prefix(resource) + (namespace.isEmpty() ? "" : namespace + "/");
    List<WatchEvent> missed = new ArrayList<>();
    long after = revision;
    Optional<Watcher> watcher = objects.watchAfter(namespace, filter, after, missed);
    // The cache may forget further changes while older ones are read from the store.
    while (watcher.isEmpty()) {
      HistoryReader history =
          new HistoryReader(
              StorageKeys.prefix(resource), objects.conversion(), filter, objects.versionContext());
      long upTo = objects.appliedRevision();
      try {
        history.read(store, KeyRange.prefix(Bytes.utf8(prefix)), after, upTo, deadline);
      } catch (StorageException e) {
        if (e.reason() == StorageException.Code.COMPACTED) {
          throw StorageErrors.tooOldVersion(revision, e.revision());
        }
        throw e;
      } catch (ApiException e) {
        // The changes will never fit into a request's memory. Clients list again only after 410.
        throw e.status().code() == 413 ? StorageErrors.tooOldVersion(revision, upTo) : e;
      }
      missed.addAll(history.events());
      after = upTo;
      watcher = objects.watchAfter(namespace, filter, after, missed);
    }
    return watcher.get();
  }
}
