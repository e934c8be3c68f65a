package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.HistoryCompaction;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// A storage backend that keeps everything in the heap. It supports forks, but no snapshots.
/// Thread-safe.
public final class MemoryBackend implements StorageBackend {
  private final HistoryLimits limits;
  private final MemoryState state;
  private final MemoryLeases leases;
  private final MemoryStore store;
  private final MemoryMaintenance maintenance;
  private final HistoryCompaction compaction;

  /// Creates an empty store.
  ///
  /// @param ticker the clock by which leases expire
  /// @param compactionInterval the age at which history is compacted; zero to keep all of it
  public MemoryBackend(Ticker ticker, Duration compactionInterval) {
    this(ticker, new HistoryLimits(compactionInterval, 0));
  }

  MemoryBackend(Ticker ticker, HistoryLimits limits) {
    this(ticker, limits, MemoryState.empty());
  }

  private MemoryBackend(Ticker ticker, HistoryLimits limits, MemoryState state) {
    RecentLatencies commitLatencies = new RecentLatencies();
    this.limits = limits;
    this.state = state;
    this.leases = new MemoryLeases(state, ticker);
    this.store = new MemoryStore(state, leases, commitLatencies);
    this.maintenance = new MemoryMaintenance(state, commitLatencies);
    this.compaction =
        HistoryCompaction.withByteLimit(
            this, limits, bytes -> state.timeline().oldestWithin(bytes, Long.MAX_VALUE));
    // The registration is never closed, since the clock is not used after the server has stopped.
    ticker.register(leases);
  }

  @Override
  public Optional<StorageBackend> fork(Ticker ticker) {
    synchronized (state) {
      MemoryBackend fork = new MemoryBackend(ticker, limits, state.fork());
      fork.leases.copyFrom(leases);
      return Optional.of(fork);
    }
  }

  @Override
  public void start() {
    state.open();
    leases.start();
    compaction.start();
  }

  @Override
  public void close() {
    compaction.close();
    state.close();
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public Optional<Membership> membership() {
    return Optional.empty();
  }

  /// Callers commit on their own threads.
  @Override
  public void awaitProgress() {}

  /// There is no other server that could lead.
  @Override
  public void setStalled(boolean isStalled) {}

  @Override
  public StorageHealth health() {
    return state.isOpen() ? StorageHealth.serving() : StorageHealth.down("the store is closed");
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of();
  }
}
