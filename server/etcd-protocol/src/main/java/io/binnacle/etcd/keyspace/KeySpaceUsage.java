package io.binnacle.etcd.keyspace;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// What the clients' data takes in the store, and which keys each lease has: what the storage SPI
/// does not tell. One thread changes it; any may read it.
public final class KeySpaceUsage {
  private static final int PAGE_ENTRIES = 4096;

  private volatile Map<Long, Set<Bytes>> keysByStoreLease = new ConcurrentHashMap<>();
  private final AtomicLong bytes = new AtomicLong();

  /// The size of the keys and values.
  public long bytes() {
    return bytes.get();
  }

  /// Returns the clients' keys that have a store lease, in ascending order.
  public List<Bytes> keysOf(long storeLeaseId) {
    return keysByStoreLease.getOrDefault(storeLeaseId, Set.of()).stream()
        .sorted()
        .map(StoreKeys::clientKey)
        .toList();
  }

  /// Counts everything anew, at a revision that this member has.
  public void load(Store store, long revision) throws StorageException {
    KeySpaceUsage loaded = new KeySpaceUsage();
    ListOptions onePage =
        new ListOptions(Revision.localAt(revision), PAGE_ENTRIES, /* keysOnly= */ false);
    RangePager pager = new RangePager(store, StoreKeys.ROOT);
    while (pager.hasNext()) {
      pager.next(onePage).forEach(loaded::add);
    }
    keysByStoreLease = loaded.keysByStoreLease;
    bytes.set(loaded.bytes());
  }

  /// @param event any change of the store, with its previous entry
  public void apply(Event event) {
    if (!StoreKeys.ROOT.contains(event.key())) {
      return;
    }
    Optional<Entry> stored =
        event instanceof Event.Put put ? Optional.of(put.entry()) : Optional.empty();
    // Adding first keeps a key that stays with its lease there for readers.
    stored.ifPresent(this::add);
    if (event.previous().isPresent()) {
      Entry previous = event.previous().get();
      bytes.addAndGet(-size(previous));
      if (previous.leaseId() != stored.map(Entry::leaseId).orElse(0L)) {
        keysByStoreLease.computeIfPresent(
            previous.leaseId(),
            (_, keys) -> keys.remove(event.key()) && keys.isEmpty() ? null : keys);
      }
    }
  }

  private void add(Entry entry) {
    bytes.addAndGet(size(entry));
    if (entry.leaseId() != 0 && StoreKeys.KEYS.contains(entry.key())) {
      keysByStoreLease
          .computeIfAbsent(entry.leaseId(), _ -> ConcurrentHashMap.newKeySet())
          .add(entry.key());
    }
  }

  private static long size(Entry entry) {
    return (long) entry.key().length() + entry.value().length();
  }
}
