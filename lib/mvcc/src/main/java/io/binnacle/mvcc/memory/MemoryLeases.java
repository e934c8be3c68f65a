package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LeaseTable;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.TimedWork;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The leases of a [MemoryBackend]. Thread-safe: the monitor of the state guards all fields.
final class MemoryLeases implements Leases, TimedWork {

  /// Leases that expire within this time are deleted together, since each check reads all leases
  /// and blocks writers.
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);

  private record ActiveLease(Duration ttl, long deadline) {}

  private final MemoryState state;
  private final Ticker ticker;
  private final LeaseTable<ActiveLease> leases =
      new LeaseTable<>(new TreeMap<>(), 0, EntryTree.empty());

  MemoryLeases(MemoryState state, Ticker ticker) {
    this.state = state;
    this.ticker = ticker;
  }

  /// Copies another store's leases, each with its full TTL. The caller holds that store's monitor.
  void copyFrom(MemoryLeases other) {
    synchronized (state) {
      leases.copyFrom(other.leases, lease -> renewed(lease.ttl()));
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
      Duration granted = LeaseTable.grantedTtl(ttl);
      long id = leases.nextId();
      leases.put(id, renewed(granted));
      state.notifyAll();
      return new Lease(id, granted, granted);
    }
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    synchronized (state) {
      ActiveLease lease = find(id);
      leases.put(id, renewed(lease.ttl()));
      return new Lease(id, lease.ttl(), lease.ttl());
    }
  }

  @Override
  public void revoke(long id) throws StorageException {
    synchronized (state) {
      find(id);
      delete(id);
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
      return leases.all().entrySet().stream().map(e -> describe(e.getKey(), e.getValue())).toList();
    }
  }

  @Override
  public OptionalLong nextDue() {
    synchronized (state) {
      long now = ticker.nanoTime();
      OptionalLong shortest =
          leases.all().values().stream().mapToLong(lease -> lease.deadline() - now).min();
      return state.isOpen() && shortest.isPresent()
          ? OptionalLong.of(now + shortest.getAsLong())
          : OptionalLong.empty();
    }
  }

  @Override
  public void runDue() {
    synchronized (state) {
      long now = ticker.nanoTime();
      leases
          .all()
          .forEach(
              (id, lease) -> {
                if (state.isOpen() && lease.deadline() - now <= 0) {
                  delete(id);
                }
              });
    }
  }

  @Override
  public void onAdvance() {
    synchronized (state) {
      state.notifyAll();
    }
  }

  /// The caller holds the monitor.
  LeaseTable<?> table() {
    return leases;
  }

  private void expireWhileOpen() {
    synchronized (state) {
      try {
        while (state.isOpen()) {
          runDue();
          OptionalLong due = nextDue();
          if (due.isPresent()) {
            long remaining = due.getAsLong() - ticker.nanoTime();
            TimeUnit.NANOSECONDS.timedWait(state, Math.max(remaining, SHORTEST_WAIT.toNanos()));
          } else {
            state.wait();
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private ActiveLease renewed(Duration ttl) {
    return new ActiveLease(ttl, ticker.nanoTime() + ttl.toNanos());
  }

  private void delete(long id) {
    state.apply(leases.keys(id).stream().map(Change.Delete::new).toList());
    leases.remove(id);
  }

  private ActiveLease find(long id) throws StorageException {
    state.checkOpen();
    return leases.find(id);
  }

  private Lease describe(long id, ActiveLease lease) {
    long remaining = Math.max(0, lease.deadline() - ticker.nanoTime());
    return new Lease(id, lease.ttl(), Duration.ofNanos(remaining));
  }
}
