package io.binnacle.mvcc;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A store's leases and the keys attached to them. It uses no clock: each store decides when a
/// lease expires.
///
/// One thread at a time may change it or read the keys; other threads may look up leases meanwhile.
///
/// @param <L> what the store keeps about a lease, such as its TTL
public final class LeaseTable<L> {
  /// The TTL in a snapshot of a lease that has ended since the snapshot's revision. Without it, the
  /// lease's keys would never expire after a restore.
  public static final long ENDED_LEASE_MILLIS = 1000;

  private static final Duration MIN_TTL = Duration.ofSeconds(1);

  private final SortedMap<Long, L> leases = new ConcurrentSkipListMap<>();
  private final Map<Long, SortedSet<Bytes>> keys = new HashMap<>();
  private long lastId;

  /// @param state the entries, whose keys are attached to their leases
  public LeaseTable(SortedMap<Long, L> leases, long lastId, EntryTree state) {
    this.leases.putAll(leases);
    this.lastId = lastId;
    state.forEach(this::attach);
  }

  /// Returns the TTL that a lease gets.
  public static Duration grantedTtl(Duration requested) {
    return requested.compareTo(MIN_TTL) < 0 ? MIN_TTL : requested;
  }

  public static StorageException notFound(long id) {
    return new StorageException(StorageException.Code.LEASE_NOT_FOUND, "there is no lease " + id);
  }

  /// Replaces all leases by those of a loaded state.
  public void replace(SortedMap<Long, L> loaded, EntryTree state) {
    leases.clear();
    leases.putAll(loaded);
    keys.clear();
    lastId = loaded.isEmpty() ? lastId : Math.max(lastId, loaded.lastKey());
    state.forEach(this::attach);
  }

  /// Fills this empty table from another one, without visiting the entries.
  public void copyFrom(LeaseTable<L> other, UnaryOperator<L> copy) {
    lastId = other.lastId;
    other.leases.forEach((id, lease) -> leases.put(id, copy.apply(lease)));
    other.keys.forEach((id, attached) -> keys.put(id, new TreeSet<>(attached)));
  }

  /// Returns an id that no lease has had.
  public long nextId() {
    return ++lastId;
  }

  public long lastId() {
    return lastId;
  }

  public void put(long id, L lease) {
    leases.put(id, lease);
  }

  public void remove(long id) {
    leases.remove(id);
    keys.remove(id);
  }

  /// Returns a live view of the leases by id.
  public SortedMap<Long, L> all() {
    return Collections.unmodifiableSortedMap(leases);
  }

  /// @throws StorageException if there is no such lease
  public L find(long id) throws StorageException {
    L lease = leases.get(id);
    if (lease == null) {
      throw notFound(id);
    }
    return lease;
  }

  /// Checks that the lease of every put exists and is alive.
  public void checkLeases(List<Change> changes, Predicate<L> isAlive) throws StorageException {
    for (Change change : changes) {
      if (change instanceof Change.Put put
          && put.leaseId() != 0
          && !isAlive.test(find(put.leaseId()))) {
        throw notFound(put.leaseId());
      }
    }
  }

  /// Returns the keys attached to a lease, in order.
  public List<Bytes> keys(long id) {
    return List.copyOf(keys.getOrDefault(id, Collections.emptySortedSet()));
  }

  /// Attaches changed keys to their new leases, and detaches them from their old ones.
  public void updateAttachedKeys(StoreRevision revision) {
    for (Event event : revision.events()) {
      event.previous().ifPresent(this::detach);
      if (event instanceof Event.Put put) {
        attach(put.entry());
      }
    }
  }

  private void attach(Entry entry) {
    if (entry.leaseId() != 0) {
      keys.computeIfAbsent(entry.leaseId(), _ -> new TreeSet<>()).add(entry.key());
    }
  }

  private void detach(Entry entry) {
    SortedSet<Bytes> attached = keys.get(entry.leaseId());
    if (attached != null && attached.remove(entry.key()) && attached.isEmpty()) {
      keys.remove(entry.leaseId());
    }
  }
}
