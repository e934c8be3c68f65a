package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import java.util.Optional;
import java.util.function.Predicate;

/// One change of one object, with the watch events for it.
///
/// @param revision the revision of the change
/// @param after the object; empty when it was deleted
/// @param before the object before the change; empty when it is new
/// @param state all objects of the resource after the change; empty in most changes
/// @param added the event for watchers that select only the new version
/// @param modified the event for watchers that select both versions
/// @param deleted the event for watchers that select only the old version
record ObjectChange(
    long revision,
    Optional<ObjectVersion> after,
    Optional<ObjectVersion> before,
    Optional<PersistentTree<ObjectKey, ObjectVersion>> state,
    Optional<WatchEvent> added,
    Optional<WatchEvent> modified,
    Optional<WatchEvent> deleted) {
  private static final long OVERHEAD = 1_000;

  /// A version in a file takes no memory, but keeps the store from releasing its disk space.
  private static final int FILE_BYTES_PER_BYTE = 16;

  static ObjectChange of(
      long revision,
      Optional<ObjectVersion> after,
      Optional<ObjectVersion> before,
      Optional<PersistentTree<ObjectKey, ObjectVersion>> state) {
    return new ObjectChange(
        revision,
        after,
        before,
        state,
        after.map(
            object -> new WatchEvent(WatchEvent.Type.ADDED, object, /* hasManyWatchers= */ true)),
        after.map(
            object ->
                new WatchEvent(WatchEvent.Type.MODIFIED, object, /* hasManyWatchers= */ true)),
        before.map(
            object ->
                new WatchEvent(
                    WatchEvent.Type.DELETED,
                    object.atRevision(revision),
                    /* hasManyWatchers= */ true)));
  }

  /// Returns the event for a watcher with this filter; empty when the filter selects neither
  /// version.
  Optional<WatchEvent> eventFor(Predicate<ObjectVersion> filter) {
    boolean selectedAfter = after.isPresent() && filter.test(after.get());
    boolean selectedBefore = before.isPresent() && filter.test(before.get());
    if (selectedAfter) {
      return selectedBefore ? modified : added;
    }
    return selectedBefore ? deleted : Optional.empty();
  }

  /// The estimated memory that this change keeps from being freed: the former version, and its
  /// share of the states that are kept.
  long size() {
    Bytes former = before.map(ObjectVersion::stored).orElse(Bytes.empty());
    return OVERHEAD + Math.max(former.lengthInMemory(), former.length() / FILE_BYTES_PER_BYTE);
  }

  /// Returns the objects before this change, given those after it.
  PersistentTree<ObjectKey, ObjectVersion> undoIn(
      PersistentTree<ObjectKey, ObjectVersion> objects) {
    return before.isPresent() ? objects.with(before.get()) : objects.without(newestVersion().key());
  }

  ObjectVersion newestVersion() {
    return after.or(() -> before).orElseThrow();
  }
}
