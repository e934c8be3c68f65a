package io.binnacle.mvcc.memory;

import io.binnacle.spi.Ticker;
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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The leases of a [MemoryBackend]. Thread-safe: the monitor of the state guards all fields.
final class MemoryLeases implements Leases, TimedWork {
  private static final Duration MIN_TTL = Duration.ofSeconds(1);

  /// The time between two checks for expired leases. Short, since tests can advance the clock.
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private record ActiveLease(Duration ttl, long deadline, SortedSet<Bytes> keys) {}

  private final MemoryState state;
  private final Ticker ticker;
  private final Map<Long, ActiveLease> leases = new TreeMap<>();
  private long lastId;

  MemoryLeases(MemoryState state, Ticker ticker) {
    this.state = state;
    this.ticker = ticker;
  }

  /// Copies another store's leases, each with its full TTL. The caller holds that store's monitor.
  void copyFrom(MemoryLeases other) {
    synchronized (state) {
      lastId = other.lastId;
      other.leases.forEach((id, lease) -> renew(id, lease.ttl(), new TreeSet<>(lease.keys())));
    }
  }

  /// Starts the thread that expires leases until the state is closed.
  void start() {
    Thread.ofVirtual().name("memory-leases").start(this::expireWhileOpen);
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    synchronized (state) {
      state.checkOpen();
      Duration granted = ttl.compareTo(MIN_TTL) < 0 ? MIN_TTL : ttl;
      renew(++lastId, granted, new TreeSet<>());
      state.notifyAll();
      return new Lease(lastId, granted, granted);
    }
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    synchronized (state) {
      ActiveLease lease = find(id);
      renew(id, lease.ttl(), lease.keys());
      return new Lease(id, lease.ttl(), lease.ttl());
    }
  }

  @Override
  public void revoke(long id) throws StorageException {
    synchronized (state) {
      delete(id, find(id));
    }
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    synchronized (state) {
      return describe(id, find(id));
    }
  }

  @Override
  public List<Lease> list() throws StorageException {
    synchronized (state) {
      state.checkOpen();
      return leases.entrySet().stream().map(e -> describe(e.getKey(), e.getValue())).toList();
    }
  }

  @Override
  public OptionalLong nextDue() {
    synchronized (state) {
      long now = ticker.nanoTime();
      OptionalLong shortest =
          leases.values().stream().mapToLong(lease -> lease.deadline() - now).min();
      return state.isOpen() && shortest.isPresent()
          ? OptionalLong.of(now + shortest.getAsLong())
          : OptionalLong.empty();
    }
  }

  @Override
  public void runDue() {
    synchronized (state) {
      long now = ticker.nanoTime();
      leases.entrySet().stream()
          .filter(e -> state.isOpen() && e.getValue().deadline() - now <= 0)
          .map(Map.Entry::copyOf) // A TreeMap reuses its entries when one is removed.
          .toList()
          .forEach(expired -> delete(expired.getKey(), expired.getValue()));
    }
  }

  /// Rejects puts with an unknown lease. The caller holds the monitor.
  void checkLeasesExist(List<Change> changes) throws StorageException {
    for (Change change : changes) {
      if (change instanceof Change.Put put && put.leaseId() != 0) {
        var _ = find(put.leaseId());
      }
    }
  }

  /// Moves changed keys from their old leases to their new ones. The caller holds the monitor.
  void updateAttachedKeys(List<Event> events) {
    for (Event event : events) {
      event.previous().flatMap(this::leaseOf).ifPresent(old -> old.keys().remove(event.key()));
      if (event instanceof Event.Put put) {
        leaseOf(put.entry()).ifPresent(lease -> lease.keys().add(event.key()));
      }
    }
  }

  private void expireWhileOpen() {
    synchronized (state) {
      try {
        while (state.isOpen()) {
          runDue();
          state.wait(leases.isEmpty() ? 0 : CHECK_INTERVAL.toMillis()); // 0 waits for a grant.
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void renew(long id, Duration ttl, SortedSet<Bytes> keys) {
    leases.put(id, new ActiveLease(ttl, ticker.nanoTime() + ttl.toNanos(), keys));
  }

  private void delete(long id, ActiveLease lease) {
    leases.remove(id);
    var _ = state.apply(lease.keys().stream().map(Change.Delete::new).toList());
  }

  private Optional<ActiveLease> leaseOf(Entry entry) {
    return Optional.ofNullable(leases.get(entry.leaseId()));
  }

  private ActiveLease find(long id) throws StorageException {
    state.checkOpen();
    ActiveLease lease = leases.get(id);
    if (lease == null) {
      throw new StorageException(StorageException.Code.LEASE_NOT_FOUND, "there is no lease " + id);
    }
    return lease;
  }

  private Lease describe(long id, ActiveLease lease) {
    long remaining = Math.max(0, lease.deadline() - ticker.nanoTime());
    return new Lease(id, lease.ttl(), Duration.ofNanos(remaining));
  }
}
