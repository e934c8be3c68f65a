package io.binnacle.tck.storage;

import io.binnacle.spi.TimedWork;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The leases of the reference store. Thread-safe: all state is guarded by the store's lock.
final class ReferenceLeases implements Leases, TimedWork {
  private static final Duration MIN_TTL = Duration.ofSeconds(1);

  /// The maximum time between two checks for expired leases. Short, since tests can advance the
  /// clock.
  private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private record ActiveLease(Duration ttl, long deadline, SortedSet<Bytes> keys) {}

  private final ReferenceStore store;
  private final LongSupplier nanoTime;
  private final Condition changed;
  private final TreeMap<Long, ActiveLease> leases = new TreeMap<>();
  private long lastId;
  private boolean stopped;

  ReferenceLeases(ReferenceStore store, LongSupplier nanoTime) {
    this.store = store;
    this.nanoTime = nanoTime;
    this.changed = store.lock.newCondition();
  }

  /// Copies another store's leases, each with its full time to live.
  void copyFrom(ReferenceLeases other) {
    lastId = other.lastId;
    other.leases.forEach(
        (id, lease) -> leases.put(id, activeLease(lease.ttl(), new TreeSet<>(lease.keys()))));
  }

  /// Adds the leases of a snapshot.
  void load(SortedMap<Long, Long> leaseMillis, List<Entry> entries) {
    leaseMillis.forEach(
        (id, millis) -> {
          SortedSet<Bytes> keys = new TreeSet<>();
          entries.stream()
              .filter(entry -> entry.leaseId() == id)
              .forEach(entry -> keys.add(entry.key()));
          leases.put(id, activeLease(Duration.ofMillis(millis), keys));
          lastId = id;
        });
  }

  void start() {
    Thread.ofVirtual().name("memory-leases").start(this::expire);
  }

  /// The caller holds the store's lock.
  void stop() {
    stopped = true;
    changed.signal();
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    store.lock.lock();
    try {
      store.checkServing();
      Duration granted = ttl.compareTo(MIN_TTL) < 0 ? MIN_TTL : ttl;
      long id = ++lastId;
      leases.put(id, activeLease(granted, new TreeSet<>()));
      changed.signal();
      return new Lease(id, granted, granted);
    } finally {
      store.lock.unlock();
    }
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    store.lock.lock();
    try {
      store.checkServing();
      ActiveLease lease = find(id);
      leases.put(id, activeLease(lease.ttl(), lease.keys()));
      return new Lease(id, lease.ttl(), lease.ttl());
    } finally {
      store.lock.unlock();
    }
  }

  @Override
  public void revoke(long id) throws StorageException {
    store.lock.lock();
    try {
      store.checkServing();
      end(id, find(id));
    } finally {
      store.lock.unlock();
    }
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    store.lock.lock();
    try {
      store.checkServing();
      return lease(id, find(id));
    } finally {
      store.lock.unlock();
    }
  }

  @Override
  public List<Lease> list() throws StorageException {
    store.lock.lock();
    try {
      store.checkServing();
      return leases.entrySet().stream().map(e -> lease(e.getKey(), e.getValue())).toList();
    } finally {
      store.lock.unlock();
    }
  }

  /// Refuses puts that name an unknown lease. The caller holds the store's lock.
  void checkLeasesExist(List<Change> changes) throws StorageException {
    for (Change change : changes) {
      if (change instanceof Change.Put put && put.leaseId() != 0) {
        find(put.leaseId()); // Throws if there is no such lease.
      }
    }
  }

  /// Attaches changed keys to their new leases, and detaches them from their old ones. The caller
  /// holds the lock.
  void updateAttachedKeys(List<Event> events) {
    for (Event event : events) {
      event
          .previous()
          .map(Entry::leaseId)
          .map(leases::get)
          .ifPresent(lease -> lease.keys().remove(event.key()));
      if (event instanceof Event.Put put) {
        @Nullable ActiveLease lease = leases.get(put.entry().leaseId());
        if (lease != null) {
          lease.keys().add(event.key());
        }
      }
    }
  }

  private void expire() {
    store.lock.lock();
    try {
      while (!stopped) {
        endExpired();
        if (leases.isEmpty()) {
          changed.await();
        } else {
          changed.awaitNanos(CHECK_INTERVAL_NANOS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      store.lock.unlock();
    }
  }

  private void endExpired() {
    long now = nanoTime.getAsLong();
    List<Map.Entry<Long, ActiveLease>> expired =
        leases.entrySet().stream().filter(e -> e.getValue().deadline() - now <= 0).toList();
    for (Map.Entry<Long, ActiveLease> entry : expired) {
      end(entry.getKey(), entry.getValue());
    }
  }

  @Override
  public OptionalLong nextDue() {
    store.lock.lock();
    try {
      if (stopped) {
        return OptionalLong.empty();
      }
      long now = nanoTime.getAsLong();
      OptionalLong shortest =
          leases.values().stream().mapToLong(lease -> lease.deadline() - now).min();
      return shortest.isEmpty() ? shortest : OptionalLong.of(now + shortest.getAsLong());
    } finally {
      store.lock.unlock();
    }
  }

  @Override
  public void runDue() {
    store.lock.lock();
    try {
      if (!stopped) {
        endExpired();
      }
    } finally {
      store.lock.unlock();
    }
  }

  private void end(long id, ActiveLease lease) {
    leases.remove(id);
    store.apply(lease.keys().stream().map(Change.Delete::new).toList());
  }

  private ActiveLease activeLease(Duration ttl, SortedSet<Bytes> keys) {
    return new ActiveLease(ttl, nanoTime.getAsLong() + ttl.toNanos(), keys);
  }

  private ActiveLease find(long id) throws StorageException {
    ActiveLease lease = leases.get(id);
    if (lease == null) {
      throw new StorageException(StorageException.Code.LEASE_NOT_FOUND, "there is no lease " + id);
    }
    return lease;
  }

  private Lease lease(long id, ActiveLease lease) {
    long remaining = Math.max(0, lease.deadline() - nanoTime.getAsLong());
    return new Lease(id, lease.ttl(), Duration.ofNanos(remaining));
  }
}
