package io.binnacle.etcd.watch;

import io.binnacle.etcd.keyspace.ApiObjects;
import io.binnacle.etcd.keyspace.Revision;
import io.binnacle.etcd.keyspace.StateCodec;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Turns the changes of the store, revision by revision, into those that clients see. The keys of a
/// range that the state names as deleted are all deleted at that revision, and not when they leave
/// the store. Confined to one thread at a time.
final class EventTranslator {
  private final Store store;
  private final Optional<ApiObjects> objects;
  private List<KeyRange> deletedStoreRanges;

  /// @param after the revision before the first that is translated
  EventTranslator(Store store, Optional<ApiObjects> objects, long after) throws StorageException {
    this.store = store;
    this.objects = objects;
    this.deletedStoreRanges =
        deletedStoreRanges(store.read(StoreKeys.STATE, Revision.localAt(after)).entry());
  }

  private static List<KeyRange> deletedStoreRanges(Optional<Entry> state) throws StorageException {
    return StateCodec.decodeState(state).deletedRanges().stream().map(StoreKeys::range).toList();
  }

  List<WatchEvent> translate(ChangeBatch batch) throws StorageException {
    List<WatchEvent> events = new ArrayList<>(batch.events().size());
    Optional<Entry> state = Optional.empty();
    for (Event event : batch.events()) {
      Bytes key = event.key();
      if (StoreKeys.KEYS.contains(key)) {
        if (deletedStoreRanges.stream().noneMatch(range -> range.contains(key))) {
          events.add(new WatchEvent(event, batch.revision(), Optional.empty()));
        }
      } else if (objects.isPresent() && StoreKeys.OBJECTS.contains(key)) {
        events.add(new WatchEvent(event, batch.revision(), objects));
      } else if (event instanceof Event.Put put && key.equals(StoreKeys.STATE)) {
        state = Optional.of(put.entry());
      }
    }
    if (state.isPresent()) {
      List<KeyRange> deleted = deletedStoreRanges(state);
      ListOptions all =
          new ListOptions(Revision.localAt(batch.revision()), 0, /* keysOnly= */ false);
      for (KeyRange range : deleted) {
        for (Entry entry : store.list(range, all).entries()) {
          Event deletion = new Event.Deleted(entry.key(), Optional.of(entry));
          events.add(new WatchEvent(deletion, batch.revision(), Optional.empty()));
        }
      }
      deletedStoreRanges = deleted;
    }
    return events;
  }
}
